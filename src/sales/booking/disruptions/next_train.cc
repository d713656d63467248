#include "sales/booking/disruptions/next_train.h"

#include "catalog/timetable/search.h"
#include "sales/booking/orders/check_leg.h"

namespace chepiao {
namespace {

std::optional<leg_place> place_with_seats(
    book const& b, sale const& s, direct_journey const& way, std::size_t seats, instant now) {
  auto const& schedule = s.rules.schedule;
  auto const coaches =
      formation_run(schedule, *schedule.find(way.departure.service), b.find(way.departure));
  if (!coaches) return std::nullopt;
  auto const at = point_of_sale{s.rules, {sales_channel::web, now}};  // the buyer books it
  for (auto const& of : schedule.formations[*coaches].classes) {
    auto const place = check_leg(b, at, way.departure, {way.from, way.to}, of.place_class, {});
    if (!place) continue;
    auto vacant = of.seats.size();
    if (place->opened != nullptr) {
      auto const& stock = *place->opened->stock;
      vacant = stock.count_free(stock.class_position(of.place_class).value(), place->stops);
    }
    if (vacant >= seats) return *place;
  }
  return std::nullopt;
}

}  // namespace

std::optional<leg_place> next_train(book const& b,
                                    sale const& s,
                                    onward_trip const& trip,
                                    instant now) {
  auto const& schedule = s.rules.schedule;
  auto const first_day = schedule.local_date(trip.from, trip.not_before);
  for (auto const day : {first_day, first_day + 1}) {
    for (auto const& way : direct_journeys(schedule, {trip.from}, {trip.to}, day)) {
      if (way.departs < trip.not_before) continue;
      if (auto const place = place_with_seats(b, s, way, trip.seats, now)) return place;
    }
  }
  return std::nullopt;
}

}  // namespace chepiao
