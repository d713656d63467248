#include "catalog/fare/passenger_fare.h"

#include <algorithm>

#include "catalog/fare/rounding.h"
#include "catalog/timetable/lines.h"

namespace chepiao {
namespace {

bool fits(passenger_rule const& r, fare_journey const& j, passenger_type type) {
  return r.type == type && fits_kinds(r.kinds, j.run) &&
         (r.classes.empty() || std::ranges::find(r.classes, j.place_class) != r.classes.end());
}

passenger_rule const* rule_for(tariff const& prices,
                               fare_journey const& j,
                               passenger_type type,
                               std::optional<service_day> sold_on) {
  auto const* newest = static_cast<passenger_rule const*>(nullptr);
  for (auto const& r : prices.rules) {
    if (!fits(r, j, type)) {
      continue;
    }
    if (sold_on && r.sold.from <= *sold_on && *sold_on <= r.sold.until) {
      return &r;
    }
    if (!sold_on && (newest == nullptr || newest->sold.from < r.sold.from)) {
      newest = &r;
    }
  }
  return newest;
}

minor_units by_rule(passenger_rule const& r, adult_fare const& adult) {
  auto const base = r.base == fare_amount::executed ? adult.executed : adult.public_price;
  auto weighed = std::int64_t{0};
  for (auto i = std::size_t{0}; i < kFareParts; ++i) {
    weighed += count(adult.parts.amounts[i]) * r.percents[i];
  }
  auto const whole = count(adult.parts.total());
  // The parts keep their shares of the price when factors change it.
  auto const made = whole == 0 ? minor_units{} : rounded_share(base, weighed, whole * 100, r.round);
  auto const at = [&](std::int32_t percent) {
    return rounded_share(adult.public_price, percent, 100, r.round);
  };
  return std::min(
      std::clamp(made, std::min(at(r.floor_percent), at(r.cap_percent)), at(r.cap_percent)),
      adult.executed);
}

}  // namespace

minor_units price_for(tariff const& prices,
                      fare_journey const& j,
                      passenger_type type,
                      std::optional<service_day> sold_on,
                      adult_fare const& adult) {
  if (type != passenger_type::adult) {
    auto const* const own = area_fare_for(prices, j, type);
    if (own != nullptr && own->passenger == type) {
      j.record(&fare_trace::passenger_area, own);
      return std::min(own->amount, adult.executed);
    }
  }
  if (auto const* const rule = rule_for(prices, j, type, sold_on)) {
    j.record(&fare_trace::rule, rule);
    return by_rule(*rule, adult);
  }
  auto const rate = std::ranges::find(prices.passengers, type, &passenger_rate::type);
  if (rate == prices.passengers.end() || rate->percent == 100) {
    return adult.executed;
  }
  j.record(&fare_trace::discount, &*rate);
  return share_of_fare(prices, adult.executed, rate->percent);
}

minor_units share_of_fare(tariff const& prices, minor_units fare, std::int32_t percent) {
  if (percent == 100) {
    return fare;
  }
  auto const exact = minor_units{count(fare) * percent / 100};
  auto const price = rounded(exact, {.step = prices.rounding_step, .mode = rounding_mode::half_up});
  auto const overshoots = percent < 100 ? price > fare : price < fare;
  return overshoots || price == minor_units{} ? exact : price;
}

}  // namespace chepiao
