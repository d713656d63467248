#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "test/sales/engine/product_world.h"

namespace chepiao::test {

inline constexpr auto kOfferProducts = R"(
product = [
  { code = "flex", default = true },
  { code = "basic", percent = 80, discounts = false },
  { code = "saver", percent = 50, discounts = false },
  { code = "value", percent = 90 },
  { code = "once", percent = 90 },
  { code = "local", percent = 50, channels = ["counter"] },
  { code = "bike", kind = "extra", category = "bicycle", amount = 300, capacity = 1 },
  { code = "bag", kind = "extra", amount = 100 },
  { code = "seat", kind = "extra", category = "seat_choice", amount = 50 },
  { code = "two", kind = "pass", amount = 1500, rides = 2, valid_days = 5, stations = ["A", "B"] },
  { code = "week", kind = "pass", amount = 7000, valid_days = 7 },
]
discounts = { return_percent = 10, group = [{ passengers_min = 4, percent = 20 }] }
)";

inline constexpr auto kOfferRules = R"(
[[set]]
id = 1
name = "free"
valid_from = 2020-01-01
refund = { tiers = [{ at_least = "0h", percent = 0 }] }
change = { times = "any", boarding_station = "free", destination = "free", tiers = [{ when = "before_departure", at_least = "0h", percent = 0 }] }

[[set]]
id = 2
name = "saver"
valid_from = 2020-01-01
products = ["saver"]
change = { times = "any", tiers = [{ when = "before_departure", at_least = "0h", percent = 50 }] }

[[set]]
id = 3
name = "once"
valid_from = 2020-01-01
products = ["once"]
refund = { tiers = [{ at_least = "12h", percent = 10 }, { at_least = "0h", percent = 50 }] }
change = { times = "once", tiers = [{ when = "before_departure", at_least = "0h", percent = 0 }] }
)";

// Trains 0 (08:00), 1 (09:00, four seats) and 3 (13:00) run A, B, C, and train 2 back at 19:00.
// From A over D to B, trains 4 and 5 ride for an hour, and trains 4 and 6 for five and a half. A
// segment costs 1,000.
inline small_world world_with_offers(std::int32_t group_size = 4) {
  auto world = small_world{};
  auto const add = [&](char const* number, std::vector<std::string> stops, int hour,
                       std::uint16_t seats = 60, int segment_minutes = 30) {
    world.add({.number = number,
               .stops = std::move(stops),
               .classes = {{"second", seats}},
               .departs_s = hour * 3600,
               .segment_s = segment_minutes * 60});
  };
  add("G1", {"A", "B", "C"}, 8);
  add("G3", {"A", "B", "C"}, 9, 4);
  add("G2", {"C", "B", "A"}, 19);
  add("G5", {"A", "B", "C"}, 13);
  add("G7", {"A", "D"}, 10);
  add("G9", {"D", "B"}, 11);
  add("K9", {"D", "B"}, 11, 60, 300);
  world.limits.presale_days = 30;
  world.limits.unpaid_orders_per_account_max = 9;
  world.limits.passengers_per_order_max = 16;
  world.prices.categories = {{.name = {"guide"}, .percent = 0}};
  world.after_sale = rulebook::parse(kOfferRules, "rules.toml");
  world.products = product_book::parse(kOfferProducts, "products.toml");
  world.products.groups.front().passengers_min = group_size;
  world.finish();
  return world;
}

// Steps of a buyer, each checked against its quote. Orders are numbered below kOrdersMax.
class booking_test : public product_test {
 protected:
  static constexpr auto kOrdersMax = std::uint64_t{60};
  static constexpr auto kPass = std::uint64_t{50};

  explicit booking_test(small_world network = world_with_offers())
      : product_test{std::move(network)} {}

  static leg_request days_later(int days, leg_request on) {
    on.departure.day = on.departure.day + days;
    return on;
  }
  static leg_request on_seat(std::string label, leg_request on) {
    on.seats = {{"01", std::move(label)}};
    return on;
  }
  static change_tickets change_of(std::uint64_t from,
                                  std::vector<std::uint8_t> const& tickets,
                                  std::uint64_t to,
                                  std::vector<leg_request> legs) {
    auto out = change(from, to, legs.front());
    out.onward.assign(legs.begin() + 1, legs.end());
    for (auto const index : tickets) {
      out.booking_tickets.push_back({id(from), index});
    }
    return out;
  }
  static join_waitlist waiting_for(leg_request const& on, hold_seats const& party) {
    return {.order = party.order,
            .account = kBuyer,
            .wishes = {{.departure = on.departure, .from = on.from, .to = on.to}},
            .passengers = party.passengers,
            .promo = party.promo};
  }
  static hold_seats with_code(hold_seats hold) {
    hold.promo = promo_claim{"CODE"};
    return hold;
  }
  static hold_seats with_infant(hold_seats hold) {
    hold.passengers.back().type = passenger_type::child;
    hold.passengers.back().on_lap = true;
    return hold;
  }

  promo_terms code_terms(std::uint8_t percent,
                         std::int64_t amount = 0,
                         std::int64_t minimum = 0) const {
    return {.percent_off = percent,
            .amount_off = minor_units{amount},
            .money = world.schedule.money,
            .minimum_total = minor_units{minimum}};
  }
  void create_code(promo_terms const& terms) {
    ASSERT_EQ(ask(create_promo_code{"CODE", terms}), "ok");
  }
  // Buys a pass for the first passenger.
  hold_seats with_pass(std::string product, hold_seats hold) {
    auto& holder = hold.passengers.front();
    EXPECT_EQ(ask(order_card{id(kPass), kBuyer, std::move(product), holder, kToday + 1}), "ok");
    EXPECT_EQ(pay(kPass), "ok");
    holder.pass = id(kPass);
    return hold;
  }
  void join(join_waitlist const& request) {
    ASSERT_EQ(ask(request), "ok");
    ASSERT_EQ(pay(request.order.low), "ok");
  }
  void delay_by_70_minutes(leg_request const& on) {
    ASSERT_EQ(ask(delay_departure{on.departure, {{{}, std::chrono::minutes{70}}}}), "ok");
    wait(std::chrono::seconds{1});
  }

  result<quote_view> quote(auto const& request) const {
    return sales.machine.quote(request, sales.clock.now());
  }
  // Takes the step and pays for it. Gives what it has cost, less what came back.
  template <typename Request>
  std::int64_t cost_of(Request const& request) {
    auto const quoted = quote(request);
    if (!quoted) {
      ADD_FAILURE() << quoted.error().code.row().wire_code << ' ' << quoted.error().field;
      return 0;
    }
    auto const returned_before = returned_in_all();
    auto const made = sales.ask(request).value();
    auto paid = minor_units{};
    if (made.status == order_status::reserved) {
      paid = made.due;
      EXPECT_EQ(pay(made.order.low), "ok");
    }
    EXPECT_EQ(count(paid), count(quoted->to_pay));
    EXPECT_EQ(returned_in_all() - returned_before, count(quoted->to_return));
    return count(quoted->to_pay - quoted->to_return);
  }
  std::int64_t refunded(std::uint64_t n, std::vector<std::uint8_t> tickets = {}) {
    return -cost_of(refund_tickets{id(n), kBuyer, std::move(tickets)});
  }

 private:
  std::int64_t returned_in_all() const {
    auto sum = minor_units{};
    for (auto n = std::uint64_t{1}; n < kOrdersMax; ++n) {
      if (auto const found = sales.machine.find_order(id(n))) sum += found->returned;
    }
    return count(sum);
  }
};

}  // namespace chepiao::test
