#include "sales/booking/next_train.h"

#include <algorithm>

#include "catalog/timetable/search.h"
#include "sales/booking/check_leg.h"
#include "sales/live_catalog/itinerary_of.h"

namespace chepiao {
namespace {

bool has_free_seats(
    book const& b, sale const& s, direct_journey const& way, std::size_t seats, instant now) {
  auto const& schedule = s.rules.schedule;
  auto const coaches =
      formation_run(schedule, *schedule.find(way.departure.service), b.find(way.departure));
  return coaches &&
         std::ranges::any_of(schedule.formations[*coaches].classes, [&](class_seats const& of) {
           auto const place =
               check_leg(b, s, way.departure, {way.from, way.to}, of.place_class, now, {});
           if (!place || place->opened == nullptr) {
             return place && of.seats.size() >= seats;
           }
           auto const& stock = *place->opened->stock;
           return stock.count_free(stock.class_position(of.place_class).value(), place->stops) >=
                  seats;
         });
}

}  // namespace

std::optional<leg_facts> next_train(book const& b,
                                    sale const& s,
                                    onward_trip const& trip,
                                    instant now) {
  auto const& schedule = s.rules.schedule;
  auto const first_day = schedule.local_date(trip.from, trip.not_before);
  for (auto const day : {first_day, first_day + 1}) {
    for (auto const& way : direct_journeys(schedule, {trip.from}, {trip.to}, day)) {
      if (way.departs >= trip.not_before && has_free_seats(b, s, way, trip.seats, now)) {
        return leg_of(schedule, *schedule.find(way.departure.service), way.departure.day, way.from,
                      way.to);
      }
    }
  }
  return std::nullopt;
}

}  // namespace chepiao
