#include "retail/order_notices/order_words.h"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include "catalog/timetable/english_name.h"
#include "platform/text/amount_text.h"

namespace chepiao {
namespace {

struct travelled_way {
  departure_id departure;
  stop_index from{};
  stop_index to{};
};

std::string clock_of(instant when, seconds utc_offset) {
  constexpr auto kMinutes = std::size_t{16};  // of 2026-11-23T07:00:00+08:00
  auto text = to_rfc3339(when, utc_offset).substr(0, kMinutes);
  std::ranges::replace(text, 'T', ' ');
  return text;
}

// Null where the timetable does not know it any more.
service const* run_of(timetable const& schedule, travelled_way const& way) {
  auto const* const run = schedule.find(way.departure.service);
  return run != nullptr && std::to_underlying(way.to) < run->calls.size() ? run : nullptr;
}

std::vector<travelled_way> ways_of(stored_order const& order, std::uint64_t tickets) {
  auto out = std::vector<travelled_way>{};
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    if ((tickets >> i & 1U) != 0) {
      auto const& t = order.tickets[i];
      out.push_back({t.departure, t.from, t.to});
    }
  }
  if (order.tickets.empty() && order.waits_for && !order.waits_for->wishes.empty()) {
    auto const& best = order.waits_for->wishes.front();
    out.push_back({best.departure, best.from, best.to});
  }
  return out;
}

}  // namespace

std::string journey_of(timetable const& schedule,
                       departure_id departure,
                       stop_index from,
                       stop_index to,
                       outbound::language language) {
  auto const* const run = run_of(schedule, {departure, from, to});
  if (run == nullptr) {
    return to_text(departure.day);
  }
  auto const begins = run->calls[std::to_underlying(from)].at;
  auto const ends = run->calls[std::to_underlying(to)].at;
  auto const departs = schedule.departs_at(*run, departure.day, from);
  auto const name_of = [&](station_id id) {
    auto const& at = *schedule.find(id);
    return language == outbound::language::en ? english_name(at) : at.name;
  };
  return fmt::format("{} {} – {}, {}", run->numbers.front(), name_of(begins), name_of(ends),
                     clock_of(departs, schedule.utc_offset(begins, departs)));
}

std::string words_of(minor_units amount, currency const& money) {
  return fmt::format("{} {}", money.text(), amount_text(amount, money));
}

std::string journey_of(timetable const& schedule,
                       stored_order const& order,
                       std::uint64_t tickets,
                       outbound::language language) {
  auto legs = std::vector<std::string>{};
  for (auto const& way : ways_of(order, tickets)) {
    auto leg = journey_of(schedule, way.departure, way.from, way.to, language);
    if (std::ranges::find(legs, leg) == legs.end()) {  // one for all passengers
      legs.push_back(std::move(leg));
    }
  }
  return fmt::format("{}", fmt::join(legs, "; "));
}

std::string deadline_of(timetable const& schedule, stored_order const& order) {
  auto const ways = ways_of(order, ~std::uint64_t{0});
  auto const* const run = ways.empty() ? nullptr : run_of(schedule, ways.front());
  auto const until = order.expires_at;
  return clock_of(until, run == nullptr
                             ? schedule.operator_offset(until)
                             : schedule.utc_offset(
                                   run->calls[std::to_underlying(ways.front().from)].at, until));
}

}  // namespace chepiao
