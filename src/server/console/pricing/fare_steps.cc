#include "server/console/pricing/fare_steps.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "catalog/fare/fare_names.h"
#include "server/console/pricing/priced_service.h"

namespace chepiao::api::console {
namespace {

void add_areas(contract::PriceStep& step, tariff const& prices, area_fare const& fare) {
  auto const name = [&](std::int32_t index) {
    return contract::unless_empty(
        index < 0 ? "" : prices.areas.areas[static_cast<std::size_t>(index)].name);
  };
  step.from_area = name(fare.from);
  step.to_area = name(fare.to);
}

contract::PriceStep base_step(tariff const& prices, fare_trace const& trace) {
  auto step = contract::PriceStep{.step = fare_source_name(trace), .amount = count(trace.base)};
  if (trace.pair != nullptr) {
    step.kind = contract::unless_empty(trace.pair->kind);
  } else if (trace.area != nullptr) {
    add_areas(step, *trace.tables, *trace.area);
  } else if (trace.band != nullptr) {
    step.kind = contract::unless_empty(trace.bands->kind);
    step.km_from = trace.band->km_from;
    step.km_to = trace.band->km_to;
  } else {
    step.kind = contract::unless_empty(trace.rate->kind);
    step.minor_per_1000_km = trace.rate->minor_per_1000_km;
    step.minimum = count(trace.rate->minimum);
    step.rounding_step = prices.rounding_step;
  }
  return step;
}

// The factors on one price are rounded together, so they are one step.
void add_multiplier_step(std::vector<contract::PriceStep>& steps,
                         fare_trace const& trace,
                         fare_amount on,
                         minor_units result) {
  auto factors = std::vector<contract::PriceStepMultipliersItem>{};
  for (auto const* const each : trace.multipliers) {
    if (each->on == on) {
      factors.push_back({.group = each->group,
                         .name = contract::unless_empty(each->name),
                         .permille = each->permille});
    }
  }
  if (!factors.empty()) {
    steps.push_back({.step = on == fare_amount::executed ? "multipliers" : "public_multipliers",
                     .amount = count(result),
                     .multipliers = std::move(factors)});
  }
}

void add_passenger_step(std::vector<contract::PriceStep>& steps,
                        tariff const& prices,
                        fare_trace const& trace,
                        passenger_category const* category) {
  auto step = contract::PriceStep{.step = {}, .amount = count(trace.prices.to_pay)};
  if (category != nullptr && !passenger_by_name(category->name.code)) {
    step.step = "discount";
    step.percent = category->percent;
    step.rounding_step = prices.rounding_step;
  } else if (trace.passenger_area != nullptr) {
    step.step = "passenger_area";
    add_areas(step, *trace.tables, *trace.passenger_area);
  } else if (trace.rule != nullptr) {
    auto const& percents = trace.rule->percents;
    step.step = "passenger_rule";
    step.base = trace.rule->base == fare_amount::executed ? "executed" : "public";
    if (std::ranges::min(percents) == std::ranges::max(percents)) {
      step.percent = percents.front();
    }
  } else if (trace.discount != nullptr) {
    step.step = "discount";
    step.percent = trace.discount->percent;
    step.rounding_step = prices.rounding_step;
  } else {
    return;
  }
  steps.emplace_back(std::move(step));
}

}  // namespace

std::vector<contract::PriceStep> fare_steps_json(tariff const& prices,
                                                 fare_trace const& trace,
                                                 passenger_category const* category) {
  auto steps = std::vector<contract::PriceStep>{};
  steps.emplace_back(base_step(prices, trace));
  add_multiplier_step(steps, trace, fare_amount::public_price, trace.prices.public_price);
  add_multiplier_step(steps, trace, fare_amount::executed, trace.unbounded);
  if (trace.prices.executed != trace.unbounded) {
    auto const is_floor = trace.prices.executed > trace.unbounded;
    steps.push_back(
        {.step = is_floor ? "floor" : "cap",
         .amount = count(trace.prices.executed),
         .percent = is_floor ? prices.executed.floor_percent : prices.executed.cap_percent});
  }
  add_passenger_step(steps, prices, trace, category);
  return steps;
}

contract::PriceStep product_step(product const& fare, minor_units price) {
  auto step = contract::PriceStep{.step = "product", .amount = count(price)};
  step.percent = fare.percent;
  step.surcharge = count(fare.amount);
  step.name = fare.name.name_zh;
  step.name_en = fare.name.name_en;
  return step;
}

}  // namespace chepiao::api::console
