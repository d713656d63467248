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

// An operator's own type is priced as an adult first.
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
    made.to_pay = share_of_fare(prices, made.to_pay, q.category->percent);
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

bool in_time(transfer_fare const& t,
             timetable const& schedule,
             fare_question const& a,
             fare_question const& b) {
  using clock = transfer_fare::clock;
  if (t.duration_max_s < 0) {
    return true;
  }
  auto const from_departure =
      t.measured == clock::departure_to_arrival || t.measured == clock::departure_to_departure;
  auto const to_arrival =
      t.measured == clock::departure_to_arrival || t.measured == clock::arrival_to_arrival;
  auto const begins = from_departure ? schedule.departs_at(a.run, a.day, a.from)
                                     : schedule.arrives_at(a.run, a.day, a.to);
  auto const ends = to_arrival ? schedule.arrives_at(b.run, b.day, b.to)
                               : schedule.departs_at(b.run, b.day, b.from);
  return ends - begins <= seconds{t.duration_max_s};
}

bool fits_group(std::int32_t wanted, std::int32_t group) {
  return wanted == kAnyArea || wanted == group;
}

// A rule that names groups goes before one for any.
transfer_fare const* transfer_between(tariff const& prices, std::int32_t from, std::int32_t to) {
  auto const* best = static_cast<transfer_fare const*>(nullptr);
  auto const named = [](transfer_fare const& t) {
    return (t.from_group != kAnyArea ? 1 : 0) + (t.to_group != kAnyArea ? 1 : 0);
  };
  for (auto const& t : prices.areas.transfers) {
    if (fits_group(t.from_group, from) && fits_group(t.to_group, to) &&
        (best == nullptr || named(t) > named(*best))) {
      best = &t;
    }
  }
  return best;
}

}  // namespace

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

result<minor_units> fare_of_journey(tariff const& prices,
                                    timetable const& schedule,
                                    std::span<fare_question const> legs) {
  using sum = transfer_fare::sum;
  auto total = minor_units{};
  auto last = minor_units{};
  auto group = std::int32_t{-1};
  auto transfers = std::int32_t{0};
  auto first = std::size_t{0};  // leg that the transfers in a row began with
  for (auto i = std::size_t{0}; i < legs.size(); ++i) {
    auto const leg = TRY(fare_of(prices, schedule, legs[i]));
    auto const* const zone =
        area_fare_for(prices, journey_of(schedule, legs[i]), priced_type(legs[i]));
    auto const here = zone == nullptr ? -1 : zone->leg_group;
    auto const* const t =
        i > 0 && group >= 0 && here >= 0 ? transfer_between(prices, group, here) : nullptr;
    auto const joined = t != nullptr && (t->count_max < 0 || transfers < t->count_max) &&
                        in_time(*t, schedule, legs[first], legs[i]);
    if (!joined) {
      total += leg.to_pay;
      transfers = 0;
      first = i;
    } else {
      total += t->amount;
      total += t->costs == sum::both_and_transfer ? leg.to_pay : minor_units{};
      if (t->costs == sum::transfer_only) {
        total = total - last;
      }
      ++transfers;
    }
    last = joined ? minor_units{} : leg.to_pay;
    group = here;
  }
  return total;
}

minor_units transfer_discount(tariff const& prices,
                              timetable const& schedule,
                              std::span<fare_question const> legs,
                              minor_units total) {
  if (legs.size() < 2 || prices.areas.transfers.empty()) {
    return {};
  }
  auto const together = fare_of_journey(prices, schedule, legs);
  auto apart = minor_units{};
  for (auto const& leg : legs) {
    apart += fare_of(prices, schedule, leg).value_or(fare_answer{}).to_pay;
  }
  if (!together || *together >= apart) {
    return {};
  }
  return rounded_share(total, count(apart - std::max(*together, minor_units{})), count(apart), {});
}

}  // namespace chepiao
