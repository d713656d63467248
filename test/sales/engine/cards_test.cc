// Passes, gift cards and vouchers.

#include <chrono>

#include "test/sales/engine/product_world.h"

namespace chepiao::cards_tests {
namespace {

using namespace std::chrono_literals;
using test::hold_of;
using test::kToday;

class passes : public test::product_test {
 protected:
  static constexpr auto kPass = std::uint64_t{50};

  static order_card pass_order(std::string product) {
    return {.order = id(kPass),
            .account = kBuyer,
            .product = std::move(product),
            .holder = passenger_ref{.passenger = passenger_id{8}}};
  }
  void buy_pass(std::string product) {
    ASSERT_EQ(ask(pass_order(std::move(product))), "ok");
    ASSERT_EQ(pay(kPass), "ok");
  }
  static hold_seats ride(std::uint64_t n, leg_request on, int days_later = 0) {
    on.departure.day = on.departure.day + days_later;
    auto hold = hold_of(n, {std::move(on)});
    hold.passengers[0].passenger = passenger_id{8};
    hold.passengers[0].pass = id(kPass);
    return hold;
  }
  std::uint32_t rides_used() const { return order(kPass).card.value().rides_used; }
};

TEST_F(passes, reserve_seats_at_no_charge_until_their_rides_are_used) {
  buy_pass("two");
  EXPECT_EQ(count(buy(ride(1, leg(0, 0, 1))).total), 0);
  EXPECT_EQ(count(buy(with_extra(ride(2, leg(2, 1, 2)), "bike")).total), 300);
  restart();
  EXPECT_EQ(ask(ride(3, leg(0, 0, 1), 1)), "pass_used_up");
  refund(1);
  EXPECT_EQ(ask(ride(3, leg(0, 0, 1), 1)), "ok");
  wait(world.limits.hold_time);
  EXPECT_EQ(rides_used(), 1U);
}

TEST_F(passes, are_only_for_their_holder_route_and_days) {
  ASSERT_EQ(ask(pass_order("two")), "ok");
  EXPECT_EQ(ask(ride(1, leg(0, 0, 1))), "unknown_pass");  // not paid yet
  ASSERT_EQ(pay(kPass), "ok");
  EXPECT_EQ(ask(ride(1, leg(0, 1, 2))), "pass_not_valid");
  EXPECT_EQ(ask(ride(1, leg(0, 0, 1), 4)), "pass_not_valid");
  auto other = ride(1, leg(0, 0, 1));
  other.passengers[0].passenger = passenger_id{9};
  EXPECT_EQ(ask(other), "unknown_pass");
  EXPECT_EQ(ask(ride(1, leg(0, 0, 1), 3)), "ok");
}

TEST_F(passes, pay_for_no_other_route_after_a_delay) {
  buy_pass("two");
  buy(ride(1, leg(0, 0, 1)));
  ASSERT_EQ(ask(delay_departure{leg(0, 0, 1).departure, {{.stop = {}, .delay = 2h}}}), "ok");
  ASSERT_EQ(ask(change(1, 2, leg(1, 0, 2))), "ok");
  EXPECT_EQ(count(order(2).due), 1'000);  // from B to C
}

TEST_F(passes, do_not_reserve_two_seats_at_once) {
  buy_pass("week");
  buy(ride(1, leg(0, 0, 2)));
  EXPECT_EQ(ask(ride(2, leg(0, 0, 2))), "ticket_exists");
}

TEST_F(passes, let_their_last_ride_be_changed) {
  buy_pass("two");
  buy(ride(1, leg(0, 0, 1)));
  buy(ride(2, leg(0, 0, 1), 1));
  ASSERT_EQ(ask(change(1, 3, leg(1, 0, 1))), "ok");
  EXPECT_EQ(count(order(3).total), 0);
  EXPECT_EQ(rides_used(), 2U);
}

TEST_F(passes, are_refunded_less_the_normal_fares_of_their_rides) {
  buy_pass("two");
  buy(ride(1, leg(0, 0, 1)));
  EXPECT_EQ(ask(refund_tickets{id(kPass), kBuyer, {}}), "pass_has_reservations");
  wait(48h);
  EXPECT_EQ(refund(kPass), 450);  // 1,500 less 1,000, less 10 %
  EXPECT_EQ(ask(ride(2, leg(0, 0, 1), 2)), "unknown_pass");
  EXPECT_EQ(ask(refund_tickets{id(kPass), kBuyer, {}}), "already_refunded");
}

TEST_F(passes, without_a_limit_are_refunded_less_the_days_begun) {
  buy_pass("week");
  wait(48h);
  EXPECT_EQ(refund(kPass), 4'000);
}

TEST_F(passes, stay_in_memory_until_they_have_expired) {
  buy_pass("two");
  wait(96h);
  EXPECT_EQ(sales.machine.find_passes(kBuyer).size(), 1U);
  wait(72h);
  wait(1h);
  EXPECT_EQ(sales.machine.count().orders, 0U);
}

TEST_F(passes, from_the_sandbox_give_test_tickets) {
  ASSERT_EQ(ask(pass_order("two")), "ok");
  ASSERT_EQ(ask(pay_order{id(kPass), kBuyer}), "ok");
  EXPECT_TRUE(buy(ride(1, leg(0, 0, 1))).is_test);
  ASSERT_EQ(ask(change(1, 2, leg(1, 0, 1))), "ok");
  EXPECT_TRUE(order(2).is_test);
}

class vouchers : public test::product_test {
 protected:
  static constexpr auto kGoodwill = voucher_from(0x5500, false);

  void issue(std::int64_t amount) {
    ASSERT_EQ(ask(issue_voucher{kGoodwill, minor_units{amount}, account_id{99}}), "ok");
  }
  std::string_view redeem(std::uint64_t n, voucher_id voucher) {
    return ask(redeem_voucher{id(n), kBuyer, voucher, {8, ++payments}});
  }
  std::int64_t balance(voucher_id voucher) const { return count(sales.machine.balance(voucher)); }
  std::uint64_t payments = 0;
};

TEST_F(vouchers, pay_a_part_and_get_it_back_last) {
  issue(1'500);
  issue(1'500);  // a retry
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)}, 2)), "ok");
  ASSERT_EQ(redeem(1, kGoodwill), "ok");
  EXPECT_EQ(count(order(1).due), 2'500);
  EXPECT_EQ(redeem(1, kGoodwill), "unknown_voucher");
  restart();
  ASSERT_EQ(pay(1), "ok");
  refund(1, {0});
  EXPECT_EQ(balance(kGoodwill), 0);
  refund(1, {1});
  EXPECT_EQ(balance(kGoodwill), 1'500);
}

TEST_F(vouchers, pay_a_whole_order_and_keep_the_rest) {
  issue(2'600);
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)})), "ok");
  ASSERT_EQ(redeem(1, kGoodwill), "ok");
  EXPECT_EQ(order(1).status, order_status::ticketed);
  EXPECT_FALSE(order(1).is_test);
  EXPECT_EQ(balance(kGoodwill), 600);
  EXPECT_EQ(ask(void_voucher{kGoodwill, account_id{99}}), "ok");
  restart();
  issue(2'600);  // a late retry
  EXPECT_EQ(balance(kGoodwill), 0);
  wait(24h);  // the books close
}

TEST_F(vouchers, get_their_part_back_when_the_order_expires) {
  issue(500);
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)})), "ok");
  ASSERT_EQ(redeem(1, kGoodwill), "ok");
  wait(world.limits.hold_time);
  EXPECT_EQ(balance(kGoodwill), 500);
}

TEST_F(vouchers, do_not_become_cash_through_a_change) {
  issue(2'000);
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)})), "ok");
  ASSERT_EQ(redeem(1, kGoodwill), "ok");
  ASSERT_EQ(ask(change(1, 2, leg(1, 0, 1))), "ok");
  refund(2);
  EXPECT_EQ(balance(kGoodwill), 2'000);
}

TEST_F(vouchers, take_a_refund_as_credit) {
  buy(hold_of(1, {leg(0, 0, 2)}));
  ASSERT_EQ(
      ask(refund_tickets{.order = id(1), .account = kBuyer, .tickets = {}, .as_credit = true}),
      "ok");
  EXPECT_EQ(count(order(1).vouchers.credited), 2'000);
  EXPECT_EQ(balance(order(1).vouchers.voucher), 2'000);
}

TEST_F(vouchers, of_a_gift_card_are_refunded_only_untouched) {
  ASSERT_EQ(ask(order_card{id(9), kBuyer, "gift"}), "ok");
  issue(100);
  EXPECT_EQ(redeem(9, kGoodwill), "voucher_not_applicable");
  ASSERT_EQ(pay(9), "ok");
  auto const gift = order(9).vouchers.voucher;
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 1)})), "ok");
  ASSERT_EQ(redeem(1, gift), "ok");
  EXPECT_EQ(ask(refund_tickets{id(9), kBuyer, {}}), "gift_card_used");
  refund(1);
  EXPECT_EQ(refund(9), 2'500);
  EXPECT_EQ(balance(gift), 0);
}

TEST_F(vouchers, from_the_sandbox_pay_for_test_orders_only) {
  ASSERT_EQ(ask(order_card{id(9), kBuyer, "gift"}), "ok");
  ASSERT_EQ(ask(pay_order{id(9), kBuyer}), "ok");
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)}, 2)), "ok");
  ASSERT_EQ(redeem(1, order(9).vouchers.voucher), "ok");
  ASSERT_EQ(pay(1), "ok");
  EXPECT_TRUE(order(1).is_test);
}

}  // namespace
}  // namespace chepiao::cards_tests
