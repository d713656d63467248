#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string>
#include <utility>

#include "sales/booking/announcement.h"
#include "sales/booking/decide.h"
#include "sales/booking/status_notices.h"

namespace chepiao {
namespace {

// Equal statuses must compare equal, so a list that says nothing is empty.
template <typename Value>
void clear_if_blank(std::vector<Value>& by_stop) {
  if (std::ranges::all_of(by_stop, [](Value const& each) { return each == Value{}; })) {
    by_stop.clear();
  }
}

outcome status_outcome(book const& b,
                       sale const& s,
                       departure_id id,
                       announced_departure there,
                       departure_status next,
                       instant now) {
  clear_if_blank(next.delays_s);
  clear_if_blank(next.platforms);
  if (next == there.status()) {
    return {};
  }
  auto notices = there.row != nullptr ? status_notices(b, s, *there.row, next, now)
                                      : std::vector<order_affected>{};
  auto out = outcome{.events = std::move(there.opening), .answer = {}};
  out.events.emplace_back(departure_status_set{.departure = id, .status = std::move(next)});
  std::ranges::move(notices, std::back_inserter(out.events));
  return out;
}

bool is_platform_name(std::string const& text) {
  return text.size() <= departure_status::kPlatformBytesMax &&
         std::ranges::none_of(text, [](unsigned char c) { return c < 0x20 || c == 0x7F; });
}

}  // namespace

result<outcome> decide(book const& b, sale const& s, delay_departure const& asked, instant now) {
  auto there = TRY(check_announcement(b, s, asked.departure, now));
  auto next = there.status();
  next.delays_s.resize(there.stations.size());
  auto first = std::size_t{0};
  for (auto const& each : asked.delays) {
    if (each.delay < seconds{0} || each.delay > departure_status::kDelayMax) {
      return refuse(refusal_code::invalid_field, "minutes");
    }
    auto const stop = TRY(there.find(each.stop, first, "from"));
    std::fill(next.delays_s.begin() + static_cast<std::ptrdiff_t>(stop), next.delays_s.end(),
              static_cast<std::int32_t>(each.delay.count()));
    first = stop + 1;
  }
  return status_outcome(b, s, asked.departure, std::move(there), std::move(next), now);
}

result<outcome> decide(book const& b, sale const& s, set_platform const& asked, instant now) {
  auto there = TRY(check_announcement(b, s, asked.departure, now));
  auto const stop = TRY(there.find(asked.stop, 0, "station"));
  if (!is_platform_name(asked.platform)) return refuse(refusal_code::invalid_field, "platform");
  auto next = there.status();
  next.platforms.resize(there.stations.size());
  next.platforms[stop] = asked.platform;
  return status_outcome(b, s, asked.departure, std::move(there), std::move(next), now);
}

result<outcome> decide(book const& b, sale const& s, set_sales_closed const& asked, instant now) {
  auto there = TRY(check_announcement(b, s, asked.departure, now));
  auto next = there.status();
  next.sales_closed = asked.closed;
  return status_outcome(b, s, asked.departure, std::move(there), std::move(next), now);
}

}  // namespace chepiao
