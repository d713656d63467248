#include "catalog/fare/fare_of.h"

#include <algorithm>

#include "catalog/fare/base_fare.h"
#include "catalog/fare/fare_names.h"
#include "catalog/fare/passenger_fare.h"
#include "catalog/fare/price_factor.h"
#include "catalog/fare/refusals.h"

namespace chepiao {
namespace {

// What is known of the sale; without it only what does not depend on it.
struct sale_facts {
  std::optional<instant> sold_at;
  std::int32_t load_permille = 0;
};

result<fare_answer> fare_by(tariff const& prices,
                            fare_journey const& j,
                            passenger_type passenger,
                            sale_facts const& facts) {
  auto const base = base_fare(prices, j);
  if (!base) {
    return refuse(refusal_code::no_fare);
  }
  j.record(&fare_trace::base, base->total());
  auto const dated = !prices.multipliers.empty() || !prices.rules.empty();
  auto moment = factor_moment{.sold_on = {}, .load_permille = facts.load_permille};
  if (dated && facts.sold_at) {
    moment.sold_on = j.schedule.today(*facts.sold_at);
  }
  auto made = fare_answer{};
  made.public_price = with_factors(prices, j, moment, fare_amount::public_price, base->total());
  auto const unbounded = with_factors(prices, j, moment, fare_amount::executed, made.public_price);
  j.record(&fare_trace::unbounded, unbounded);
  made.executed = bounded_executed(prices.executed, made.public_price, unbounded);
  made.to_pay =
      price_for(prices, j, passenger, moment.sold_on,
                {.parts = *base, .public_price = made.public_price, .executed = made.executed});
  return made;
}

}  // namespace

passenger_type priced_type(fare_question const& q) {
  return q.category == nullptr
             ? q.passenger
             : passenger_by_name(q.category->name.code).value_or(passenger_type::adult);
}

result<fare_answer> fare_asked(tariff const& prices,
                               fare_journey const& j,
                               fare_question const& q) {
  auto made = TRY(
      fare_by(prices, j, priced_type(q), {.sold_at = q.sold_at, .load_permille = q.load_permille}));
  if (q.category != nullptr && !passenger_by_name(q.category->name.code)) {
    auto const* const own = area_fare_for(prices, j, passenger_type::adult, q.category->name.code);
    j.record(&fare_trace::passenger_area, own);
    made.to_pay = own != nullptr ? std::min(own->amount, made.to_pay)
                                 : share_of_fare(prices, made.to_pay, q.category->percent);
  }
  return made;
}

fare_journey journey_of(timetable const& schedule, fare_question const& q) {
  return {.schedule = schedule,
          .run = q.run,
          .from = q.from,
          .to = q.to,
          .place_class = q.place_class,
          .berth = q.berth,
          .day = q.day};
}

result<fare_answer> fare_of(tariff const& prices,
                            timetable const& schedule,
                            fare_question const& q) {
  return fare_asked(prices, journey_of(schedule, q), q);
}

result<fare_trace> trace_fare(tariff const& prices,
                              timetable const& schedule,
                              fare_question const& q) {
  auto trace = fare_trace{};
  auto journey = journey_of(schedule, q);
  journey.trace = &trace;
  trace.tables = &prices.on(q.day);
  trace.metres = journey.metres();
  trace.prices = TRY(fare_asked(prices, journey, q));
  return trace;
}

result<minor_units> price_of(tariff const& prices,
                             timetable const& schedule,
                             service const& s,
                             stop_index from,
                             stop_index to,
                             place_class_id place_class,
                             passenger_type type) {
  auto const journey = fare_journey{.schedule = schedule,
                                    .run = s,
                                    .from = from,
                                    .to = to,
                                    .place_class = place_class,
                                    .berth = {},
                                    .day = {}};
  auto const made = TRY(fare_by(prices, journey, type, {}));
  return made.to_pay;
}

}  // namespace chepiao
