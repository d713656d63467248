#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string>
#include <utility>

#include "sales/booking/decide.h"
#include "sales/booking/disruptions/status_notices.h"
#include "sales/booking/orders/shortened_holds.h"
#include "sales/booking/state/announcement.h"
#include "sales/booking/state/recorded_route.h"
#include "sales/booking/waitlist/waitlist_change.h"

namespace chepiao {
namespace {

outcome status_outcome(book const& b,
                       sale const& s,
                       departure_id id,
                       announced_departure there,
                       departure_status next,
                       instant now) {
  next = settled(std::move(next), there.status(), there.times);
  if (next == there.status()) {
    return {};
  }
  auto notices = there.row != nullptr ? status_notices(b, s, *there.row, next, now)
                                      : std::vector<order_affected>{};
  if (there.row != nullptr) {
    std::ranges::move(waitlist_notices(b, *there.row, next, now), std::back_inserter(notices));
  }
  if (there.row != nullptr && next.delays_s != there.status().delays_s) {
    auto const departs = [&](ticket_row const& t) {
      return std::optional{recorded_departure(*there.row, t.from) + next.delay_at(t.from)};
    };
    std::ranges::move(shortened_holds(b, s, *there.row, order_change::delayed, departs, now),
                      std::back_inserter(notices));
  }
  auto out = outcome{.events = std::move(there.opening), .answer = {}};
  out.events.emplace_back(departure_status_set{.departure = id, .status = std::move(next)});
  std::ranges::move(notices, std::back_inserter(out.events));
  return out;
}

// Gives both lists an entry for each stop.
void spell_out_delays(departure_status& status, std::size_t stops) {
  status.delays_s.resize(stops);
  if (status.arrival_delays_s.empty()) {
    status.arrival_delays_s = status.delays_s;
  }
}

bool is_possible_delay(seconds delay, seconds least) {
  return least <= delay && delay <= departure_status::kDelayMax;
}

bool is_platform_name(std::string const& text) {
  return text.size() <= departure_status::kPlatformBytesMax &&
         std::ranges::none_of(text, [](unsigned char c) { return c < 0x20 || c == 0x7F; });
}

}  // namespace

result<outcome> decide(book const& b, sale const& s, delay_departure const& asked, instant now) {
  auto there = TRY(check_announcement(b, s, asked.departure, now));
  auto next = there.status();
  auto first = std::size_t{0};
  for (auto const& each : asked.delays) {
    if (!is_possible_delay(each.delay, seconds{0})) {
      return refuse(refusal_code::invalid_field, "minutes");
    }
    auto const stop = TRY(there.find(each.stop, first, "from"));
    next = changed_by_staff(std::move(next), [&](departure_status& status) {
      spell_out_delays(status, there.stations.size());
      for (auto* const delays : {&status.delays_s, &status.arrival_delays_s}) {
        std::ranges::fill(std::span{*delays}.subspan(stop),
                          static_cast<std::int32_t>(each.delay.count()));
      }
    });
    first = stop + 1;
  }
  return status_outcome(b, s, asked.departure, std::move(there), std::move(next), now);
}

result<outcome> decide(book const& b, sale const& s, report_running const& asked, instant now) {
  auto there = TRY(check_announcement(b, s, asked.departure, now));
  auto next = there.status();
  spell_out_delays(next, there.stations.size());
  next.platforms.resize(there.stations.size());
  auto first = std::size_t{0};
  for (auto const& each : asked.stops) {
    if (!is_possible_delay(each.arrival_delay, -departure_status::kEarlyMax) ||
        !is_possible_delay(each.departure_delay, -departure_status::kEarlyMax)) {
      return refuse(refusal_code::invalid_field, "minutes");
    }
    if (!is_platform_name(each.platform)) {
      return refuse(refusal_code::invalid_field, "platform");
    }
    auto const found = there.find(each.stop, first, "stop");
    if (!found) {
      continue;
    }
    first = *found + 1;
    next.arrival_delays_s[*found] = static_cast<std::int32_t>(each.arrival_delay.count());
    next.delays_s[*found] = static_cast<std::int32_t>(each.departure_delay.count());
    next.platforms[*found] = each.platform;
    auto const stop = stop_index{static_cast<std::uint16_t>(*found)};
    std::erase(next.skipped, stop);
    if (each.is_skipped) {
      next.skipped.insert(std::ranges::lower_bound(next.skipped, stop), stop);
    }
  }
  next = overlaid(there.status(), std::move(next), there.stations.size());
  return status_outcome(b, s, asked.departure, std::move(there), std::move(next), now);
}

result<outcome> decide(book const& b, sale const& s, set_platform const& asked, instant now) {
  auto there = TRY(check_announcement(b, s, asked.departure, now));
  auto const stop = TRY(there.find(asked.stop, 0, "station"));
  if (!is_platform_name(asked.platform)) return refuse(refusal_code::invalid_field, "platform");
  auto next = changed_by_staff(there.status(), [&](departure_status& status) {
    status.platforms.resize(there.stations.size());
    status.platforms[stop] = asked.platform;
  });
  return status_outcome(b, s, asked.departure, std::move(there), std::move(next), now);
}

result<outcome> decide(book const& b, sale const& s, set_sales_closed const& asked, instant now) {
  auto there = TRY(check_announcement(b, s, asked.departure, now));
  auto next = there.status();
  next.sales_closed = asked.closed;
  if (!asked.closed && !next.skipped.empty()) {
    next.reopened = std::exchange(next.skipped, {});
  }
  return status_outcome(b, s, asked.departure, std::move(there), std::move(next), now);
}

}  // namespace chepiao
