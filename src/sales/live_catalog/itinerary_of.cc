#include "sales/live_catalog/itinerary_of.h"

#include <chrono>
#include <cstdint>

#include "catalog/timetable/english_name.h"
#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

station_facts facts_of(timetable const& schedule, station_id id) {
  auto const& place = schedule.stations[position(id)];
  return {.id = id, .code = place.code, .name = place.name, .name_en = english_name(place)};
}

leg_end leg_end_at(timetable const& schedule, station_id id, instant at) {
  return {.station = facts_of(schedule, id), .at = at, .utc_offset = schedule.utc_offset(id, at)};
}

std::int32_t whole_seconds(milliseconds span) {
  return static_cast<std::int32_t>(std::chrono::duration_cast<seconds>(span).count());
}

}  // namespace

dated_itinerary itinerary_of(timetable const& schedule, service const& train, service_day day) {
  auto const& first = train.calls.front();
  auto const start = schedule.departs_at(train, day, stop_index{}) -
                     seconds{first.departs_s != kNoTime ? first.departs_s : first.arrives_s};
  auto out = dated_itinerary{.day_start = start,
                             .run = {.numbers = train.numbers, .kind = train.kind, .stops = {}}};
  out.run.stops.reserve(train.calls.size());
  for (auto const& each : train.calls) {
    auto const arrives = each.arrives_s != kNoTime ? each.arrives_s : each.departs_s;
    auto const departs = each.departs_s != kNoTime ? each.departs_s : each.arrives_s;
    out.run.stops.push_back(
        {.station = facts_of(schedule, each.at),
         .arrives_s = arrives,
         .departs_s = departs,
         .arrival_offset_s = whole_seconds(schedule.utc_offset(each.at, start + seconds{arrives})),
         .departure_offset_s =
             whole_seconds(schedule.utc_offset(each.at, start + seconds{departs})),
         .boards = each.boards,
         .alights = each.alights});
  }
  return out;
}

leg_facts leg_of(timetable const& schedule,
                 service const& train,
                 service_day day,
                 stop_index from,
                 stop_index to) {
  return {.departure = {.service = train.id, .day = day},
          .numbers = train.numbers,
          .kind = train.kind,
          .from = leg_end_at(schedule, train.calls[position(from)].at,
                             schedule.departs_at(train, day, from)),
          .to = leg_end_at(schedule, train.calls[position(to)].at,
                           schedule.arrives_at(train, day, to))};
}

}  // namespace chepiao
