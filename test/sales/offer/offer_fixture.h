#pragma once

#include <cstdint>
#include <string>

#include <gtest/gtest.h>

#include "sales/event/departure_status.h"
#include "sales/offer/live_leg.h"
#include "test/support/manual_clock.h"
#include "test/support/small_world.h"

namespace chepiao::test {

// Train 0 runs A, B, C from 08:00, and train 1 back from 19:00. A segment costs 1,000.
class offer_fixture : public testing::Test {
 protected:
  static small_world make_world() {
    auto out = small_world{};
    out.add({.number = "G1", .stops = {"A", "B", "C"}, .classes = {{"second", 20}}});
    out.add({.number = "G2",
             .stops = {"C", "B", "A"},
             .classes = {{"second", 20}},
             .departs_s = 19 * 3600});
    out.prices.categories = {
        {.name = {"senior"}, .percent = 70},
        {.name = {"guide"}, .percent = 0},
        {.name = {"assisted"}, .percent = 50, .needs_companion = true},
    };
    out.prices.categories.front().age_min = 65;
    out.products = product_book::parse(R"(
product = [
  { code = "flex", default = true },
  { code = "saver", percent = 50, capacity = 2, discounts = false },
  { code = "local", percent = 50, channels = ["counter"] },
  { code = "plus", percent = 100, amount = 500 },
  { code = "bike", kind = "extra", category = "bicycle", amount = 300, capacity = 1 },
  { code = "bag", kind = "extra", amount = 100, per_ticket_max = 2 },
  { code = "parcel", kind = "extra", amount = 100, channels = ["counter"] },
  { code = "seat", kind = "extra", category = "seat_choice", amount = 50 },
]
discounts = { return_percent = 10, group = [{ passengers_min = 4, percent = 20 }, { passengers_min = 6, percent = 30 }] }
)",
                                       "products.toml");
    out.finish();
    return out;
  }

  point_of_sale at(sales_channel channel = sales_channel::web) const {
    return {rules, {channel, clock.now()}};
  }
  offered_leg leg(std::uint32_t train,
                  std::uint16_t from,
                  std::uint16_t to,
                  service_day day = kToday + 1,
                  departure_state const& state = {}) const {
    auto const& run = world.schedule.services.at(train);
    auto const way =
        journey_on(world.schedule, run, {run.id, day}, {stop_index{from}, stop_index{to}});
    return in_class(live_leg_of(run, way, state), world.schedule.formation_of(run).classes.front(),
                    nullptr);
  }
  // "ok", or the refusal's code and field.
  template <typename T>
  static std::string told(result<T> const& answer) {
    return answer ? "ok"
                  : std::string{answer.error().code.row().wire_code} + " " + answer.error().field;
  }

  manual_clock clock;
  small_world world = make_world();
  selling_rules rules = world.rules();
};

}  // namespace chepiao::test
