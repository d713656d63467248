#include "sales/booking/state/recorded_route.h"

#include <algorithm>

#include "catalog/timetable/call_times.h"
#include "catalog/timetable/position.h"

namespace chepiao {

seconds announced_delay(departure_row const* row, stop_index stop) {
  return row != nullptr && row->status ? row->status->delay_at(stop) : seconds{};
}

itinerary const* recorded_route(departure_row const& row) {
  auto const* const run = row.route.run.get();
  return run != nullptr && run->stops.size() == row.stops ? run : nullptr;
}

instant recorded_departure(departure_row const& row, stop_index stop) {
  return row.route.day_start + seconds{row.route.run->stops[position(stop)].departs_s};
}

instant recorded_arrival(departure_row const& row, stop_index stop) {
  return row.route.day_start + seconds{row.route.run->stops[position(stop)].arrives_s};
}

bool has_set_out(departure_row const& row, instant now) {
  return recorded_departure(row, row.runs_from) + announced_delay(&row, row.runs_from) <= now;
}

bool has_finished(departure_row const& row, instant now) {
  auto const last =
      row.is_cancelled() ? stop_index{static_cast<std::uint16_t>(row.stops - 1)} : row.runs_to;
  return recorded_arrival(row, last) +
             (row.status ? row.status->arrival_delay_at(last) : seconds{}) <=
         now;
}

bool has_recorded_times(timetable const& schedule, service const& train, departure_row const& row) {
  return std::ranges::equal(row.route.run->stops, train.calls, has_times_of) &&
         recorded_departure(row, {}) == schedule.departs_at(train, row.id.day, {});
}

std::int32_t day_start_shift_s(timetable const& schedule,
                               service const& train,
                               service_day day,
                               departure_row const& row) {
  auto const begins =
      schedule.departs_at(train, day, {}) - seconds{departure_s(train.calls.front())};
  return static_cast<std::int32_t>(
      std::chrono::floor<seconds>(begins - row.route.day_start).count());
}

std::optional<journey_times> times_of(timetable const& schedule,
                                      departure_row const& row,
                                      stretch stops) {
  if (recorded_route(row) != nullptr && position(stops.to) < row.stops) {
    return journey_times{recorded_departure(row, stops.from), recorded_arrival(row, stops.to)};
  }
  auto const* const train = schedule.find(row.id.service);
  if (train == nullptr || position(stops.to) >= train->calls.size()) {
    return std::nullopt;
  }
  return journey_times{schedule.departs_at(*train, row.id.day, stops.from),
                       schedule.arrives_at(*train, row.id.day, stops.to)};
}

std::optional<journey_times> times_of(timetable const& schedule,
                                      book const& b,
                                      ticket_row const& t) {
  return t.place == ticket_place::none ? std::nullopt
                                       : times_of(schedule, b.departure(t), {t.from, t.to});
}

}  // namespace chepiao
