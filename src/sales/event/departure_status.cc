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

void settle_times(departure_status& next, std::span<scheduled_stop const> stops) {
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
}

}  // namespace

departure_status settled(departure_status next,
                         departure_status const& before,
                         std::span<scheduled_stop const> stops) {
  settle_times(next, stops);
  if (next.by_staff) {
    auto own = without_feed_times(next);
    own.skipped.clear();
    settle_times(own, stops);
    next.by_staff = times_in(own) != times_in(next) ? std::optional{times_in(own)} : std::nullopt;
  }
  next.is_back_to_normal = !next.deviates() && (before.deviates() || before.is_back_to_normal);
  return next;
}

staff_announcement times_in(departure_status const& status) {
  return {.delays_s = status.delays_s,
          .arrival_delays_s = status.arrival_delays_s,
          .platforms = status.platforms};
}

departure_status without_feed_times(departure_status status) {
  if (auto own = std::exchange(status.by_staff, std::nullopt)) {
    status.delays_s = std::move(own->delays_s);
    status.arrival_delays_s = std::move(own->arrival_delays_s);
    status.platforms = std::move(own->platforms);
  }
  return status;
}

departure_status overlaid(departure_status const& before,
                          departure_status reported,
                          std::size_t stops) {
  auto own = before.by_staff.value_or(times_in(before));
  reported.platforms.resize(std::max(reported.platforms.size(), own.platforms.size()));
  for (auto i = std::size_t{0}; i < own.platforms.size(); ++i) {
    if (!own.platforms[i].empty()) {
      reported.platforms[i] = own.platforms[i];
    }
  }
  reported.by_staff = std::move(own);
  // Feeds drop the stops behind the train, but single stops after a cancellation are news.
  auto const is_repeated = !reported.skipped.empty() &&
                           std::ranges::includes(before.reopened, reported.skipped) &&
                           reported.skips_all(stops) == (before.reopened.size() >= stops);
  reported.reopened = is_repeated ? before.reopened : std::vector<stop_index>{};
  if (is_repeated) {
    reported.skipped.clear();
  }
  return reported;
}

}  // namespace chepiao
