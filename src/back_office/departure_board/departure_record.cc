#include "back_office/departure_board/departure_record.h"

#include <algorithm>

#include "back_office/departure_board/served_delays.h"
#include "catalog/timetable/position.h"
#include "platform/base/check.h"
#include "sales/live_catalog/itinerary_of.h"

namespace chepiao {

bool departure_record::is_shortened() const {
  return !is_cancelled() && (runs_from != stop_index{} || position(runs_to) + 1 < stops);
}

bool departure_record::carries(stop_index from, stop_index to) const {
  return !is_cancelled() && runs_from <= from && to <= runs_to;
}

instant departure_record::departs_at(stop_index stop) const {
  return route.day_start + seconds{route.run.stops.at(position(stop)).departs_s};
}

instant departure_record::arrives_at(stop_index stop) const {
  return route.day_start + seconds{route.run.stops.at(position(stop)).arrives_s};
}

occupancy_sums occupancy_of(departure_record const& departure) {
  auto out = occupancy_sums{};
  if (departure.is_cancelled()) {
    return out;
  }
  for (auto const& each : departure.classes) {
    out.seats += each.seats;
  }
  for (auto i = position(departure.runs_from); i < position(departure.runs_to); ++i) {
    auto sold = std::int64_t{0};
    for (auto const& each : departure.classes) {
      sold += i < each.sold.size() ? each.sold[i] : 0;
    }
    out.sold_segments += sold;
    out.seat_segments += out.seats;
    out.peak = std::max(out.peak, sold);
  }
  return out;
}

seconds longest_delay(departure_record const& departure) {
  auto const delays = served_delays(departure);
  auto longest = std::int32_t{0};
  auto earliest = std::int32_t{0};
  for (auto i = position(departure.runs_from);
       !departure.is_cancelled() && i <= position(departure.runs_to) && i < delays.size(); ++i) {
    longest = std::max(longest, delays[i]);
    earliest = std::min(earliest, delays[i]);
  }
  return seconds{longest > 0 ? longest : earliest};
}

departure_phase phase_of(departure_record const& d, instant now) {
  auto const first = d.is_cancelled() ? stop_index{} : d.runs_from;
  auto const last =
      d.is_cancelled() ? stop_index{static_cast<std::uint16_t>(d.stops - 1)} : d.runs_to;
  if (d.is_closed || d.arrives_at(last) + d.status.arrival_delay_at(last) <= now) {
    return departure_phase::finished;
  }
  return !d.is_cancelled() && d.departs_at(first) + d.status.delay_at(first) <= now
             ? departure_phase::under_way
             : departure_phase::scheduled;
}

departure_record scheduled_record(timetable const& schedule, departure_id id) {
  auto const* const train = schedule.find(id.service);
  CHECK(train != nullptr);
  auto out = departure_record{.id = id,
                              .stops = static_cast<std::uint16_t>(train->calls.size()),
                              .route = itinerary_of(schedule, *train, id.day),
                              .runs_to = stop_index{train->segments()},
                              .layout = schedule.layout_hash(*train)};
  for (auto const& each : schedule.formation_of(*train).classes) {
    out.classes.push_back({.place_class = each.place_class,
                           .seats = static_cast<std::uint16_t>(each.seats.size()),
                           .sold = std::vector<std::int32_t>(train->segments())});
  }
  return out;
}

formation const* formation_sold(timetable const& schedule, departure_record const& departure) {
  auto recorded = service{};
  for (auto const& stop : departure.route.run.stops) {
    recorded.calls.push_back({.at = stop.station.id});
  }
  auto const fits = [&](std::uint32_t index) {
    return schedule.layout_hash(recorded, index) == departure.layout;
  };
  // Formations may share their seats, so the one with the right name goes first.
  auto likely = schedule.formation_called(departure.formation);
  if (auto const* const train = schedule.find(departure.id.service);
      departure.formation.empty() && train != nullptr) {
    likely = train->formation;
  }
  if (likely && fits(*likely)) {
    return &schedule.formations[*likely];
  }
  for (auto i = std::uint32_t{0}; i < schedule.formations.size(); ++i) {
    if (fits(i)) {
      return &schedule.formations[i];
    }
  }
  return nullptr;
}

}  // namespace chepiao
