#include "server/console/pricing/fare_steps.h"

#include <algorithm>
#include <utility>

#include <boost/json.hpp>

#include "planning/catalog_drafts/field_reader.h"
#include "server/console/pricing/priced_service.h"

namespace chepiao::api::admin {
namespace {

void add_areas(boost::json::object& step, tariff const& prices, area_fare const& fare) {
  auto const name = [&](std::int32_t index) {
    return text_or_null(index < 0 ? "" : prices.areas.areas[static_cast<std::size_t>(index)].name);
  };
  step["from_area"] = name(fare.from);
  step["to_area"] = name(fare.to);
}

boost::json::object base_step(tariff const& prices, fare_trace const& trace) {
  auto step = boost::json::object{{"step", fare_source_name(trace)}, {"amount", count(trace.base)}};
  if (trace.pair != nullptr) {
    step["kind"] = text_or_null(trace.pair->kind);
  } else if (trace.area != nullptr) {
    add_areas(step, prices, *trace.area);
  } else if (trace.band != nullptr) {
    step["kind"] = text_or_null(trace.bands->kind);
    step["km_from"] = trace.band->km_from;
    step["km_to"] = trace.band->km_to;
  } else {
    step["kind"] = text_or_null(trace.rate->kind);
    step["minor_per_1000_km"] = trace.rate->minor_per_1000_km;
    step["minimum"] = count(trace.rate->minimum);
    step["rounding_step"] = prices.rounding_step;
  }
  return step;
}

// The factors on one price are rounded together, so they are one step.
void add_multiplier_step(boost::json::array& steps,
                         fare_trace const& trace,
                         fare_amount on,
                         minor_units result) {
  auto factors = boost::json::array{};
  for (auto const* const each : trace.multipliers) {
    if (each->on == on) {
      factors.emplace_back(boost::json::object{{"group", each->group},
                                               {"name", text_or_null(each->name)},
                                               {"permille", each->permille}});
    }
  }
  if (!factors.empty()) {
    steps.emplace_back(boost::json::object{
        {"step", on == fare_amount::executed ? "multipliers" : "public_multipliers"},
        {"amount", count(result)},
        {"multipliers", std::move(factors)}});
  }
}

void add_passenger_step(boost::json::array& steps, tariff const& prices, fare_trace const& trace) {
  auto step = boost::json::object{{"amount", count(trace.prices.to_pay)}};
  if (trace.passenger_area != nullptr) {
    step["step"] = "passenger_area";
    add_areas(step, prices, *trace.passenger_area);
  } else if (trace.rule != nullptr) {
    auto const& percents = trace.rule->percents;
    step["step"] = "passenger_rule";
    step["base"] = trace.rule->base == fare_amount::executed ? "executed" : "public";
    if (std::ranges::min(percents) == std::ranges::max(percents)) {
      step["percent"] = percents.front();
    }
  } else if (trace.discount != nullptr) {
    step["step"] = "discount";
    step["percent"] = trace.discount->percent;
    step["rounding_step"] = prices.rounding_step;
  } else {
    return;
  }
  steps.emplace_back(std::move(step));
}

}  // namespace

boost::json::array fare_steps_json(tariff const& prices, fare_trace const& trace) {
  auto steps = boost::json::array{};
  steps.emplace_back(base_step(prices, trace));
  add_multiplier_step(steps, trace, fare_amount::public_price, trace.prices.public_price);
  add_multiplier_step(steps, trace, fare_amount::executed, trace.unbounded);
  if (trace.prices.executed != trace.unbounded) {
    auto const is_floor = trace.prices.executed > trace.unbounded;
    steps.emplace_back(boost::json::object{
        {"step", is_floor ? "floor" : "cap"},
        {"amount", count(trace.prices.executed)},
        {"percent", is_floor ? prices.executed.floor_percent : prices.executed.cap_percent}});
  }
  add_passenger_step(steps, prices, trace);
  return steps;
}

}  // namespace chepiao::api::admin
