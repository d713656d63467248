#include "sales/booking/catalog_changes/stop_map.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>

#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

// Worth more than the time differences of all stops together.
constexpr auto kKeptStopScore = std::int64_t{1} << 40U;

stop_index nth_stop(std::size_t n) {
  return stop_index{static_cast<std::uint16_t>(n)};
}

// 0: they are at different stations.
std::int64_t pairing_score(itinerary_stop const& stop, call const& at, std::int32_t shift_s) {
  auto const departs = at.departs_s != kNoTime ? at.departs_s : at.arrives_s;
  return stop.station.id == at.at ? kKeptStopScore - std::abs(stop.departs_s - departs - shift_s)
                                  : 0;
}

}  // namespace

stop_map::stop_map(std::size_t stops) : by_old_(stops), new_last_{nth_stop(stops - 1)} {
  for (auto i = std::size_t{0}; i < stops; ++i) {
    by_old_[i] = nth_stop(i);
  }
}

stop_map::stop_map(itinerary const& from, service const& to, std::int32_t shift_s)
    : stop_map{from.stops.size()} {
  auto const station_of = [](itinerary_stop const& stop) { return stop.station.id; };
  if (std::ranges::equal(from.stops, to.calls, {}, station_of, &call::at)) {
    return;
  }
  // The longest common subsequence: best(i, j) is the score for the stops from i and j on.
  auto const rows = from.stops.size();
  auto const columns = to.calls.size();
  auto scores = std::vector<std::int64_t>((rows + 1) * (columns + 1));
  auto const best = [&](std::size_t i, std::size_t j) -> std::int64_t& {
    return scores[i * (columns + 1) + j];
  };
  for (auto i = rows; i-- > 0;) {
    for (auto j = columns; j-- > 0;) {
      best(i, j) =
          std::max({best(i + 1, j), best(i, j + 1),
                    best(i + 1, j + 1) + pairing_score(from.stops[i], to.calls[j], shift_s)});
    }
  }
  new_last_ = nth_stop(columns - 1);
  std::ranges::fill(by_old_, std::nullopt);
  for (auto i = std::size_t{0}, j = std::size_t{0}; i < rows && j < columns;) {
    auto const score = pairing_score(from.stops[i], to.calls[j], shift_s);
    if (score > 0 && best(i, j) == best(i + 1, j + 1) + score) {
      by_old_[i++] = nth_stop(j++);
    } else if (best(i, j) == best(i + 1, j)) {
      ++i;
    } else {
      ++j;
    }
  }
}

std::optional<stop_index> stop_map::operator[](stop_index old) const {
  return position(old) < by_old_.size() ? by_old_[position(old)] : std::nullopt;
}

std::size_t stop_map::kept() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(by_old_, [](auto const& stop) { return stop.has_value(); }));
}

std::optional<stop_index> stop_map::first_from(stop_index old) const {
  for (auto i = position(old); i < by_old_.size(); ++i) {
    if (by_old_[i]) {
      return by_old_[i];
    }
  }
  return std::nullopt;
}

std::optional<stop_index> stop_map::last_up_to(stop_index old) const {
  for (auto i = position(old) + 1; i-- > 0;) {
    if (by_old_[i]) {
      return by_old_[i];
    }
  }
  return std::nullopt;
}

stretch stop_map::narrowed(stretch old) const {
  auto const from = position(old.from) == 0 ? stop_index{} : first_from(old.from);
  auto const to = position(old.to) + 1 == by_old_.size() ? new_last_ : last_up_to(old.to);
  return from && to && *from < *to ? stretch{*from, *to} : stretch{};
}

stretch stop_map::widened(stretch old) const {
  auto const from = position(old.from) == 0 ? std::nullopt : last_up_to(old.from);
  auto const to = position(old.to) + 1 == by_old_.size() ? std::nullopt : first_from(old.to);
  return {from.value_or(stop_index{}), to.value_or(new_last_)};
}

}  // namespace chepiao
