#include "sales/booking/leg_fares.h"

#include <algorithm>

#include "catalog/fare/refusals.h"
#include "platform/base/check.h"
#include "sales/booking/passenger_rules.h"
#include "sales/booking/ticket_row.h"

namespace chepiao {

std::int32_t load_permille(leg_place const& place, stretch stops) {
  if (place.opened == nullptr || place.seats->seats.empty()) {
    return 0;
  }
  auto const& stock = *place.opened->stock;
  auto const position = stock.class_position(place.seats->place_class);
  CHECK(position.has_value());
  auto const seats = std::int32_t{stock.seats_in(*position)};
  return (seats - stock.count_free(*position, stops)) * 1000 / std::max(seats, 1);
}

fare_question fare_question_of(moment_of_sale const& at,
                               stretch stops,
                               passenger_ref const& who,
                               std::int32_t load,
                               std::optional<seat_position> berth) {
  return {.run = *at.place.train,
          .day = at.place.id.day,
          .from = stops.from,
          .to = stops.to,
          .place_class = at.place.seats->place_class,
          .passenger = who.type,
          .sold_at = at.now,
          .load_permille = load,
          .berth = berth,
          .category = category_of(at.rules.prices, who.category)};
}

result<fare_answer> leg_fare(moment_of_sale const& at,
                             stretch stops,
                             passenger_ref const& who,
                             std::int32_t load,
                             std::optional<seat_position> berth) {
  auto const fare =
      fare_of(at.rules.prices, at.rules.schedule, fare_question_of(at, stops, who, load, berth));
  if (!fare) return refuse(fare.error().code, at.field("class"));
  if (fare->to_pay > ticket_row::kPriceMax || fare->public_price > ticket_row::kPriceMax) {
    return refuse(refusal_code::no_fare, at.field("class"));
  }
  return fare;
}

bool is_berth(seat_position p) {
  return p == seat_position::lower_berth || p == seat_position::middle_berth ||
         p == seat_position::upper_berth;
}

}  // namespace chepiao
