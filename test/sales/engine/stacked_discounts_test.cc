// Changes of tickets that have both a promo code and a group or return discount.

#include "test/sales/engine/product_world.h"

namespace chepiao::stacked_discounts_tests {
namespace {

using test::hold_of;

class stacked_discounts : public test::product_test {
 protected:
  void SetUp() override {
    auto const money = timetable{}.money;
    ASSERT_EQ(ask(create_promo_code{"PERCENT", {.percent_off = 30, .money = money}}), "ok");
    ASSERT_EQ(ask(create_promo_code{"AMOUNT", {.amount_off = minor_units{1'000}, .money = money}}),
              "ok");
  }
  void buy_with(std::string code, hold_seats hold) {
    hold.promo = promo_claim{std::move(code)};
    buy(hold);
  }
  // As order 2.
  void get_group_from_waitlist(std::string code) {
    buy(hold_of(1, {leg(1, 0, 2)}, 4));
    ASSERT_EQ(
        ask(join_waitlist{.order = id(2),
                          .account = kBuyer,
                          .wishes = {{.departure = leg(1, 0, 2).departure, .to = stop_index{2}}},
                          .passengers = hold_of(2, {}, 4).passengers,
                          .promo = promo_claim{std::move(code)}}),
        "ok");
    ASSERT_EQ(pay(2), "ok");
    refund(1);
    restart();
  }
  // Moves the tickets between the two morning trains, beginning on train 1.
  void expect_steady_price(std::uint64_t first,
                           std::int64_t price,
                           std::vector<std::uint8_t> const& tickets = {}) {
    for (auto i = 0U; i < 20; ++i) {
      auto const next = first + i + 1;
      auto request = change(first + i, next, leg(i % 2, 0, 2));
      request.tickets = tickets;
      ASSERT_EQ(ask(request), "ok");
      ASSERT_EQ(count(order(next).total), price);
      ASSERT_EQ(count(order(next).returned), 0);
      ASSERT_EQ(order(next).status, order_status::ticketed);
    }
  }
};

TEST_F(stacked_discounts, keep_the_price_of_a_group_with_a_percentage) {
  buy_with("PERCENT", hold_of(1, {leg(1, 0, 2)}, 4));
  expect_steady_price(1, 4'480);
}

TEST_F(stacked_discounts, keep_the_price_of_a_group_with_an_amount) {
  buy_with("AMOUNT", hold_of(1, {leg(1, 0, 2)}, 4));
  expect_steady_price(1, 5'400);
}

TEST_F(stacked_discounts, keep_the_price_of_a_return_with_a_percentage) {
  buy_with("PERCENT", hold_of(1, {leg(1, 0, 2), leg(2, 0, 2)}));
  expect_steady_price(1, 1'260, {0});
}

TEST_F(stacked_discounts, keep_the_price_of_a_return_with_an_amount) {
  buy_with("AMOUNT", hold_of(1, {leg(1, 0, 2), leg(2, 0, 2)}));
  expect_steady_price(1, 1'300, {0});
}

TEST_F(stacked_discounts, keep_the_price_of_a_waitlisted_group_with_a_percentage) {
  get_group_from_waitlist("PERCENT");
  expect_steady_price(2, 4'480);
}

TEST_F(stacked_discounts, keep_the_price_of_a_waitlisted_group_with_an_amount) {
  get_group_from_waitlist("AMOUNT");
  expect_steady_price(2, count(order(2).total));
}

TEST_F(stacked_discounts, keep_the_price_of_a_waitlisted_group_that_added_extras) {
  get_group_from_waitlist("PERCENT");
  auto bags = change_extras{};
  bags.order = id(2);
  bags.account = kBuyer;
  bags.new_order = id(3);
  for (auto i = std::uint8_t{0}; i < 4; ++i) {
    bags.tickets.push_back({i, {{"bag", 1}}});
  }
  ASSERT_EQ(ask(bags), "ok");
  ASSERT_EQ(pay(3), "ok");
  expect_steady_price(3, 4'480 + 400);
}

}  // namespace
}  // namespace chepiao::stacked_discounts_tests
