#include "sales/event/departure_status.h"

#include <limits>

namespace chepiao {
namespace {

template <typename Value>
void clear_if_blank(std::vector<Value>& by_stop) {
  if (std::ranges::all_of(by_stop, [](Value const& each) { return each == Value{}; })) {
    by_stop.clear();
  }
}

}  // namespace

departure_status settled(departure_status next,
                         departure_status const& before,
                         std::span<scheduled_stop const> stops) {
  auto arrivals = std::vector<std::int32_t>(stops.size());
  auto departures = arrivals;
  auto reached = std::numeric_limits<std::int32_t>::min();
  for (auto i = std::size_t{0}; i < stops.size(); ++i) {
    auto const stop = stop_index{static_cast<std::uint16_t>(i)};
    arrivals[i] = static_cast<std::int32_t>(next.arrival_delay_at(stop).count());
    departures[i] = static_cast<std::int32_t>(next.delay_at(stop).count());
    if (next.skips(stop)) {
      continue;
    }
    // Nobody arrives at the first stop or leaves from the last.
    auto const is_last = i + 1 == stops.size();
    reached = std::max(reached, stops[i].arrives_s + (i == 0 ? departures[i] : arrivals[i]));
    arrivals[i] = reached - stops[i].arrives_s;
    reached = std::max(reached, stops[i].departs_s + (is_last ? arrivals[i] : departures[i]));
    departures[i] = reached - stops[i].departs_s;
  }
  next.arrival_delays_s =
      arrivals == departures ? std::vector<std::int32_t>{} : std::move(arrivals);
  next.delays_s = std::move(departures);
  clear_if_blank(next.delays_s);
  clear_if_blank(next.platforms);
  next.is_back_to_normal = !next.deviates() && (before.deviates() || before.is_back_to_normal);
  return next;
}

}  // namespace chepiao
