#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "test/sales/engine/audited.h"
#include "test/sales/engine/desk.h"
#include "test/sales/engine/folded.h"

namespace chepiao::test {

inline constexpr auto kTestProducts = R"(
product = [
  { code = "flex", default = true },
  { code = "saver", percent = 50, capacity = 2, days_ahead_min = 1, discounts = false },
  { code = "bike", kind = "extra", category = "bicycle", amount = 300, capacity = 1 },
  { code = "bag", kind = "extra", amount = 100, per_ticket_max = 2 },
  { code = "dog", kind = "extra", percent = 50 },
  { code = "seat", kind = "extra", category = "seat_choice", amount = 50 },
  { code = "two", kind = "pass", amount = 1500, rides = 2, valid_days = 5, stations = ["A", "B"], refund_fee_percent = 10 },
  { code = "week", kind = "pass", amount = 7000, valid_days = 7 },
  { code = "gift", kind = "gift_card", amount = 2500 },
]
discounts = { return_percent = 10, group = [{ passengers_min = 4, percent = 20 }] }
)";

inline constexpr auto kTestProductRules = R"(
[[set]]
id = 1
name = "free"
valid_from = 2020-01-01
refund = { tiers = [{ at_least = "0h", percent = 0 }] }
change = { times = "any", destination = "free", tiers = [{ when = "before_departure", at_least = "0h", percent = 0 }] }

[[set]]
id = 2
name = "saver"
valid_from = 2020-01-01
products = ["saver"]
change = { times = "any", tiers = [{ when = "before_departure", at_least = "0h", percent = 0 }] }
)";

// Trains 0 and 1 run A, B, C in the morning, and train 2 back in the evening. A segment costs
// 1,000.
inline small_world world_with_products() {
  auto world = small_world{};
  world.add({.number = "G1", .stops = {"A", "B", "C"}, .classes = {{"second", 60}}});
  world.add({.number = "G3",
             .stops = {"A", "B", "C"},
             .classes = {{"second", 4}},
             .departs_s = 11 * 3600,
             .seats_per_row = 2});
  world.add({.number = "G2",
             .stops = {"C", "B", "A"},
             .classes = {{"second", 60}},
             .departs_s = 19 * 3600});
  world.limits.unpaid_orders_per_account_max = 9;
  world.limits.cancellations_per_day_max = 0;
  world.limits.passengers_per_order_max = 64;
  world.prices.categories = {
      {.name = {"senior", "老年", "Senior"}, .percent = 70},
      {.name = {"assisted"}, .percent = 50, .needs_companion = true},
      {.name = {"trainee"}, .percent = 80, .trips_per_year = 1},
  };
  world.after_sale = rulebook::parse(kTestProductRules, "rules.toml");
  world.products = product_book::parse(kTestProducts, "products.toml");
  world.finish();
  return world;
}

// Each test ends with an audit, a replay and a snapshot of what it did.
class product_test : public testing::Test {
 protected:
  static constexpr auto kBuyer = account_id{1};

  explicit product_test(small_world network = world_with_products()) : world{std::move(network)} {}

  void TearDown() override {
    expect_clean(sales.history);
    auto const root = sales.machine.state_root();
    EXPECT_EQ(folded(world, sales.history).state_root(), root);
    EXPECT_EQ(reloaded(world, sales.machine).state_root(), root);
  }

  static order_id id(std::uint64_t n) { return {0, n}; }
  // Tomorrow.
  static leg_request leg(std::uint32_t train,
                         std::uint16_t from,
                         std::uint16_t to,
                         std::string product = {}) {
    auto out = leg_of(service_id{train}, from, to, kToday + 1);
    out.product = std::move(product);
    return out;
  }
  static hold_seats with_extra(hold_seats hold, std::string code, std::uint8_t quantity = 1) {
    hold.passengers.front().extras.push_back({std::move(code), quantity});
    return hold;
  }

  std::string_view ask(command_body body) {
    auto const answer = sales.ask(std::move(body));
    return answer ? "ok" : answer.error().code.row().wire_code;
  }
  order_view order(std::uint64_t n) const { return sales.machine.find_order(id(n)).value(); }
  // In cash, so that it is no test order.
  std::string_view pay(std::uint64_t n) {
    return ask(pay_order{id(n), kBuyer, payment_method::counter, {7, n}, account_id{99}});
  }
  order_view buy(hold_seats const& hold) {
    EXPECT_EQ(ask(hold), "ok");
    EXPECT_EQ(pay(hold.order.low), "ok");
    return order(hold.order.low);
  }
  // What comes back, or -1 for a refusal.
  std::int64_t refund(std::uint64_t n, std::vector<std::uint8_t> tickets = {}) {
    auto const before = order(n).returned;
    auto const after = sales.ask(refund_tickets{id(n), kBuyer, std::move(tickets)});
    return after ? count(after->returned - before) : -1;
  }
  static change_tickets change(std::uint64_t from, std::uint64_t to, leg_request new_leg) {
    return {.order = id(from),
            .account = kBuyer,
            .tickets = {},
            .new_order = id(to),
            .leg = std::move(new_leg)};
  }
  void wait(milliseconds time) {
    sales.clock.advance(time);
    sales.run_timers();
  }
  // From here on the engine is one that was loaded from a snapshot.
  void restart() {
    auto bytes = byte_writer{};
    sales.machine.save(bytes);
    auto in = byte_reader{bytes.bytes()};
    sales.machine.load(in);
  }

  small_world world;
  desk sales{world};
};

}  // namespace chepiao::test
