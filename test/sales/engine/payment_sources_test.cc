// Where money came from: the routes of refunds, and what a reversed or test payment has bought.

#include <chrono>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "sales/booking/money/voucher_state.h"
#include "test/sales/engine/memory_archive.h"
#include "test/sales/engine/product_world.h"

namespace chepiao::payment_sources_tests {
namespace {

using namespace std::chrono_literals;
using test::hold_of;

class payment_sources : public test::product_test {
 protected:
  static constexpr auto kGoodwill = voucher_from(0x5500, false);
  static constexpr auto kStaff = account_id{99};

  void issue(std::int64_t amount) {
    ASSERT_EQ(ask(issue_voucher{kGoodwill, minor_units{amount}, kStaff}), "ok");
  }
  std::string_view redeem(std::uint64_t n, voucher_id voucher) {
    return ask(redeem_voucher{id(n), kBuyer, voucher, {8, ++redemptions}});
  }
  void begin_by_card(std::uint64_t n, std::int64_t minimum = 0) {
    ASSERT_EQ(
        ask(begin_payment{id(n), kBuyer, payment_method::stripe, {9, n}, minor_units{minimum}}),
        "ok");
  }
  void complete_card(std::uint64_t n) {
    auto const amount = sales.machine.find_payment({9, n}, kBuyer).value().amount;
    ASSERT_EQ(ask(take_payment{{9, n}, amount, {}, "pi_" + std::to_string(n)}), "ok");
  }
  take_payment test_payment_of(std::uint64_t n) {
    return {{9, n}, sales.machine.find_payment({9, n}, kBuyer).value().amount, {}, "pi_test", true};
  }
  void pay_by_card(std::uint64_t n) {
    begin_by_card(n);
    complete_card(n);
  }
  void reverse(std::uint64_t n, reversal_kind kind, reversal_state state, std::int64_t amount) {
    wait(1s);
    auto const report = record_reversal{.method = payment_method::stripe,
                                        .payment_reference = "pi_" + std::to_string(n),
                                        .money = {},
                                        .what = {.kind = kind,
                                                 .state = state,
                                                 .reference = "reversal",
                                                 .amount = minor_units{amount},
                                                 .as_of = sales.clock.now()}};
    ASSERT_EQ(ask(test::archive_of(sales.history).complete(report)), "ok");
  }
  voucher_id buy_gift_card(std::uint64_t n) {
    EXPECT_EQ(ask(order_card{.order = id(n), .account = kBuyer, .product = "gift"}), "ok");
    pay_by_card(n);
    return order(n).vouchers.voucher;
  }
  void order_pass(std::uint64_t n) {
    ASSERT_EQ(ask(order_card{.order = id(n),
                             .account = kBuyer,
                             .product = "two",
                             .holder = passenger_ref{.passenger = passenger_id{8}}}),
              "ok");
  }
  static hold_seats ride_on(std::uint64_t pass, std::uint64_t n) {
    auto hold = hold_of(n, {leg(0, 0, 1)});
    hold.passengers[0].passenger = passenger_id{8};
    hold.passengers[0].pass = id(pass);
    return hold;
  }
  // Of a refund of the order's first ticket, which is then made.
  refund_route refund_first_ticket(std::uint64_t n) {
    auto const command = refund_tickets{id(n), kBuyer, {0}};
    auto quoted = sales.machine.quote(command, sales.clock.now()).value().refunded_to;
    EXPECT_EQ(ask(command), "ok");
    EXPECT_EQ(std::get<tickets_refunded>(sales.history.back().events.front()).refunded_to, quoted);
    return quoted;
  }
  std::int64_t spendable(voucher_id voucher) const { return count(sales.machine.balance(voucher)); }
  std::int64_t due_back() const {
    auto sum = minor_units{};
    for (auto const& each : sales.machine.under_way({}, 100).due) {
      sum += each.amount;
    }
    return count(sum);
  }

  std::uint64_t redemptions = 0;
};

// Two tickets of 2,000: a voucher paid for one, and then a card for the other.
class half_by_voucher : public payment_sources {
 protected:
  static constexpr auto kCard = payment_id{9, 1};

  void SetUp() override {
    issue(2'000);
    ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)}, 2)), "ok");
    ASSERT_EQ(redeem(1, kGoodwill), "ok");
    pay_by_card(1);
  }
  static refund_route to_card() {
    return {{.payment = kCard, .method = payment_method::stripe, .amount = minor_units{2'000}}};
  }
};

TEST_F(half_by_voucher, a_free_change_does_not_redirect_a_refund) {
  ASSERT_EQ(ask(change(1, 2, leg(1, 0, 2))), "ok");
  restart();
  EXPECT_EQ(refund_first_ticket(2), to_card());
  EXPECT_EQ(spendable(kGoodwill), 0);
}

TEST_F(half_by_voucher, nor_does_a_change_of_the_other_ticket) {
  auto other = change(1, 2, leg(1, 0, 2));
  other.tickets = {1};
  ASSERT_EQ(ask(other), "ok");
  EXPECT_EQ(refund_first_ticket(1), to_card());
  EXPECT_EQ(refund_first_ticket(2).at(0).voucher, kGoodwill);
  EXPECT_EQ(std::pair(due_back(), spendable(kGoodwill)), std::pair(2'000L, 2'000L));
}

TEST_F(half_by_voucher, the_share_of_a_void_voucher_goes_to_a_new_one) {
  ASSERT_EQ(ask(void_voucher{kGoodwill, kStaff}), "ok") << "although it is spent";
  EXPECT_EQ(ask(void_voucher{kGoodwill, kStaff}), "unknown_voucher");
  EXPECT_EQ(
      ask(refund_tickets{.order = id(1), .account = kBuyer, .tickets = {}, .as_credit = true}),
      "credit_not_available");
  ASSERT_EQ(refund(1, {1}), 2'000);
  auto const replacement = refund_first_ticket(1).at(0).voucher;
  restart();
  EXPECT_EQ(count(sales.machine.find_voucher(kGoodwill).balance), 0);
  ASSERT_EQ(ask(hold_of(2, {leg(0, 0, 2)})), "ok");
  EXPECT_EQ(redeem(2, kGoodwill), "unknown_voucher");
  EXPECT_EQ(redeem(2, replacement), "ok");
  EXPECT_EQ(order(2).status, order_status::ticketed);
  wait(24h);  // the books close
}

TEST_F(half_by_voucher, a_chargeback_of_half_the_price_ends_no_ticket) {
  reverse(1, reversal_kind::dispute, reversal_state::completed, 2'000);
  EXPECT_EQ(order(1).status, order_status::ticketed);
}

TEST_F(payment_sources, a_chargeback_ends_the_tickets_once_and_sends_nothing) {
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)}, 2)), "ok");
  pay_by_card(1);
  reverse(1, reversal_kind::dispute, reversal_state::completed, 4'000);
  restart();
  auto const records = sales.history.size();
  reverse(1, reversal_kind::dispute, reversal_state::completed, 4'000);
  EXPECT_EQ(sales.history.size(), records);
  EXPECT_EQ(order(1).status, order_status::refunded);
  EXPECT_EQ(sales.machine.count().live_tickets, 0U);
  EXPECT_EQ(due_back(), 0);
  reverse(1, reversal_kind::dispute, reversal_state::cancelled, 4'000);
  EXPECT_EQ(due_back(), 4'000) << "the bank has changed its mind, and the tickets are gone";
  wait(24h);  // the books close
}

TEST_F(payment_sources, a_reversal_of_most_of_the_price_ends_the_ticket_and_refunds_the_rest) {
  issue(100);
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)})), "ok");
  ASSERT_EQ(redeem(1, kGoodwill), "ok");
  pay_by_card(1);
  reverse(1, reversal_kind::external_refund, reversal_state::completed, 1'500);
  EXPECT_EQ(order(1).status, order_status::refunded);
  EXPECT_EQ(std::pair(due_back(), spendable(kGoodwill)), std::pair(400L, 100L));
  wait(24h);  // the books close
}

TEST_F(payment_sources, a_refund_at_the_provider_pays_a_due_refund_before_it_ends_a_ticket) {
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)}, 2)), "ok");
  pay_by_card(1);
  ASSERT_EQ(refund(1, {0}), 2'000);
  reverse(1, reversal_kind::external_refund, reversal_state::completed, 2'000);
  EXPECT_EQ(order(1).status, order_status::ticketed);
}

TEST_F(payment_sources, a_refund_of_the_way_out_keeps_the_way_back) {
  auto back = leg(2, 0, 1);
  back.departure.day = back.departure.day + 9;
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2), back})), "ok");
  pay_by_card(1);
  wait(std::chrono::days{4});
  reverse(1, reversal_kind::external_refund, reversal_state::completed,
          count(order(1).tickets[0].price));
  EXPECT_TRUE(order(1).refunded.empty());
}

TEST_F(payment_sources, a_chargeback_reaches_changed_tickets_and_a_change_that_awaits_payment) {
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 1)})), "ok");
  pay_by_card(1);
  ASSERT_EQ(ask(change(1, 2, leg(1, 0, 1))), "ok");
  ASSERT_EQ(ask(change(2, 3, leg(0, 0, 2))), "ok");
  ASSERT_EQ(order(3).status, order_status::reserved);
  reverse(1, reversal_kind::dispute, reversal_state::completed, count(order(1).total));
  EXPECT_EQ(order(3).status, order_status::cancelled);
  EXPECT_EQ(sales.machine.count().live_tickets, 0U);
  EXPECT_EQ(due_back(), 0);
}

TEST_F(payment_sources, a_chargeback_of_its_deposit_ends_a_waitlist_request) {
  buy(hold_of(1, {leg(1, 0, 2)}, 4));
  ASSERT_EQ(
      ask(join_waitlist{.order = id(2),
                        .account = kBuyer,
                        .wishes = {{.departure = leg(1, 0, 2).departure, .to = stop_index{2}}},
                        .passengers = hold_of(2, {}).passengers}),
      "ok");
  auto const deposit = count(order(2).due);
  pay_by_card(2);
  reverse(2, reversal_kind::dispute, reversal_state::completed, deposit);
  EXPECT_EQ(order(2).status, order_status::cancelled);
  EXPECT_EQ(due_back(), 0);
}

TEST_F(payment_sources, a_chargeback_ends_a_pass_with_its_rides) {
  order_pass(1);
  pay_by_card(1);
  buy(ride_on(1, 2));
  reverse(1, reversal_kind::dispute, reversal_state::completed, 1'500);
  EXPECT_EQ(order(1).status, order_status::refunded);
  EXPECT_EQ(order(2).status, order_status::refunded);
  EXPECT_EQ(due_back(), 0);
  wait(24h);  // the books close
}

TEST_F(payment_sources, a_voucher_is_voided_while_an_unpaid_order_holds_it) {
  issue(500);
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)})), "ok");
  ASSERT_EQ(redeem(1, kGoodwill), "ok");
  ASSERT_EQ(ask(void_voucher{kGoodwill, kStaff}), "ok");
  ASSERT_EQ(ask(cancel_order{id(1), kBuyer}), "ok");
  EXPECT_EQ(spendable(kGoodwill), 0);
}

TEST_F(payment_sources, a_dispute_blocks_a_gift_card_until_it_is_won) {
  auto const gift = buy_gift_card(1);
  wait(std::chrono::days{20});
  wait(2h);
  wait(2h);
  ASSERT_FALSE(sales.machine.find_payment({9, 1}, kBuyer)) << "it is archived";
  reverse(1, reversal_kind::dispute, reversal_state::open, 2'500);
  restart();
  auto hold = hold_of(2, {leg(0, 0, 2)});
  hold.legs[0].departure.day = test::kToday + 22;
  ASSERT_EQ(ask(hold), "ok");
  EXPECT_EQ(redeem(2, gift), "voucher_blocked");
  reverse(1, reversal_kind::dispute, reversal_state::cancelled, 2'500);
  EXPECT_EQ(redeem(2, gift), "ok");
}

TEST_F(payment_sources, a_refund_at_the_provider_blocks_as_much_of_a_gift_card) {
  auto const gift = buy_gift_card(1);
  reverse(1, reversal_kind::external_refund, reversal_state::completed, 1'000);
  ASSERT_EQ(ask(hold_of(2, {leg(0, 0, 2)})), "ok");
  ASSERT_EQ(redeem(2, gift), "ok");
  EXPECT_EQ(count(order(2).due), 500);
}

TEST_F(payment_sources, a_chargeback_of_a_spent_gift_card_ends_the_tickets_that_it_bought) {
  auto const gift = buy_gift_card(1);
  ASSERT_EQ(ask(hold_of(2, {leg(0, 0, 2)}, 2)), "ok");
  ASSERT_EQ(redeem(2, gift), "ok");
  ASSERT_EQ(pay(2), "ok");
  EXPECT_EQ(
      ask(refund_tickets{.order = id(2), .account = kBuyer, .tickets = {}, .as_credit = true}),
      "credit_not_available")
      << "a chargeback would not reach it";
  reverse(1, reversal_kind::dispute, reversal_state::completed, 2'500);
  EXPECT_EQ(order(2).status, order_status::refunded);
  EXPECT_EQ(spendable(gift), 0);
}

TEST_F(payment_sources, a_chargeback_of_a_gift_card_cancels_the_hold_that_has_its_money) {
  auto const gift = buy_gift_card(1);
  ASSERT_EQ(ask(hold_of(2, {leg(0, 0, 2)}, 2)), "ok");
  ASSERT_EQ(redeem(2, gift), "ok");
  reverse(1, reversal_kind::dispute, reversal_state::completed, 2'500);
  EXPECT_EQ(order(2).status, order_status::cancelled);
  EXPECT_EQ(spendable(gift), 0);
  EXPECT_EQ(ask(refund_tickets{id(1), kBuyer, {}}), "voucher_blocked");
}

TEST_F(payment_sources, a_chargeback_of_a_void_gift_card_reaches_its_replacement_much_later) {
  auto const gift = buy_gift_card(1);
  ASSERT_EQ(ask(hold_of(2, {leg(0, 0, 2)})), "ok");
  ASSERT_EQ(redeem(2, gift), "ok");
  ASSERT_EQ(ask(void_voucher{gift, kStaff}), "ok");
  auto const replacement = refund_first_ticket(2).at(0).voucher;
  for (auto day = 0; day < 30; ++day) {
    wait(24h);
  }
  ASSERT_EQ(spendable(replacement), 2'000);
  reverse(1, reversal_kind::dispute, reversal_state::completed, 2'500);
  EXPECT_EQ(spendable(replacement), 0);
  wait(24h);  // the books close
}

TEST_F(payment_sources, a_refund_at_the_provider_that_was_recorded_as_paid_ends_nothing) {
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)}, 2)), "ok");
  pay_by_card(1);
  ASSERT_EQ(refund(1, {0}), 2'000);
  ASSERT_EQ(ask(settle_payout{{9, 1}, 1, "dashboard", kStaff}), "ok");
  reverse(1, reversal_kind::external_refund, reversal_state::completed, 2'000);
  EXPECT_EQ(refund(1, {1}), 2'000);
  EXPECT_EQ(count(sales.machine.under_way({}, 1).due.at(0).credit), 0);
}

TEST_F(payment_sources, a_gift_card_that_was_spent_long_ago_is_blocked_too) {
  auto const gift = buy_gift_card(1);
  ASSERT_EQ(ask(hold_of(2, {leg(0, 0, 2)}, 2)), "ok");
  ASSERT_EQ(redeem(2, gift), "ok");
  ASSERT_EQ(pay(2), "ok");
  for (auto day = 0; day < 30; ++day) {
    wait(24h);
  }
  reverse(1, reversal_kind::dispute, reversal_state::completed, 2'500);
  EXPECT_EQ(count(sales.machine.find_voucher(gift).blocked), 2'500);
}

TEST_F(payment_sources, a_chargeback_blocks_credit_that_was_taken_before) {
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)})), "ok");
  pay_by_card(1);
  ASSERT_EQ(
      ask(refund_tickets{.order = id(1), .account = kBuyer, .tickets = {}, .as_credit = true}),
      "ok");
  EXPECT_EQ(spendable(voucher_of(id(1), false)), 2'000);
  reverse(1, reversal_kind::dispute, reversal_state::completed, 2'000);
  EXPECT_EQ(spendable(voucher_of(id(1), false)), 0);
}

TEST_F(payment_sources, a_chargeback_asks_for_the_credit_of_a_booking_that_has_left_memory) {
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 1)})), "ok");
  ASSERT_EQ(pay(1), "ok");
  ASSERT_EQ(ask(change(1, 2, leg(1, 0, 2))), "ok");
  pay_by_card(2);
  auto const paid = sales.machine.find_payment({9, 2}, kBuyer).value().amount;
  ASSERT_EQ(
      ask(refund_tickets{.order = id(2), .account = kBuyer, .tickets = {}, .as_credit = true}),
      "ok");
  for (auto day = 0; day < 30; ++day) {
    wait(24h);
  }
  // It brings the payment back into memory, and blocks nothing.
  reverse(2, reversal_kind::external_refund, reversal_state::cancelled, 1);
  auto dispute = record_reversal{.method = payment_method::stripe,
                                 .payment_reference = "pi_2",
                                 .money = {},
                                 .what = {.kind = reversal_kind::dispute,
                                          .state = reversal_state::completed,
                                          .reference = "dispute",
                                          .amount = paid}};
  EXPECT_EQ(ask(dispute), "unknown_payment");
  dispute.stored_voucher = voucher_of(id(1), false);
  ASSERT_EQ(ask(dispute), "ok");
  EXPECT_EQ(sales.machine.find_voucher(*dispute.stored_voucher).blocked, paid);
}

TEST_F(payment_sources, a_dispute_blocks_a_pass_but_a_small_refund_does_not) {
  for (auto const n : {1U, 2U}) {
    order_pass(n);
    pay_by_card(n);
  }
  reverse(1, reversal_kind::dispute, reversal_state::open, 1'500);
  reverse(2, reversal_kind::external_refund, reversal_state::completed, 100);
  EXPECT_EQ(ask(ride_on(1, 3)), "pass_blocked");
  EXPECT_EQ(ask(ride_on(2, 3)), "ok");
}

TEST_F(payment_sources, a_pass_is_voided_although_it_has_rides_ahead) {
  order_pass(1);
  ASSERT_EQ(pay(1), "ok");
  buy(ride_on(1, 2));
  auto const waiver = fee_waiver{.staff = kStaff, .amount = minor_units{}};
  ASSERT_EQ(ask(refund_tickets{.order = id(1), .account = {}, .tickets = {}, .waived = waiver}),
            "ok");
  EXPECT_EQ(due_back(), 0);
  EXPECT_EQ(order(2).status, order_status::ticketed);
  EXPECT_EQ(ask(ride_on(1, 3)), "unknown_pass");
}

TEST_F(payment_sources, an_unused_pass_that_is_voided_keeps_its_price_as_a_fee) {
  order_pass(1);
  ASSERT_EQ(pay(1), "ok");
  auto const waiver = fee_waiver{.staff = kStaff, .amount = minor_units{}};
  ASSERT_EQ(ask(refund_tickets{.order = id(1), .account = {}, .tickets = {}, .waived = waiver}),
            "ok");
  EXPECT_EQ(count(std::get<card_refunded>(sales.history.back().events.front()).fee), 1'500);
}

TEST_F(payment_sources, test_purchases_pay_for_nothing_in_a_live_shop) {
  order_pass(1);
  ASSERT_EQ(ask(order_card{.order = id(2), .account = kBuyer, .product = "gift"}), "ok");
  for (auto const n : {1U, 2U}) {
    ASSERT_EQ(ask(pay_order{id(n), kBuyer}), "ok");
  }
  auto ride = ride_on(1, 3);
  ride.passengers[0].accepts_test_pass = false;
  EXPECT_EQ(ask(ride), "test_purchase");
  ASSERT_EQ(ask(hold_of(3, {leg(0, 0, 2)})), "ok");
  sales.machine.take_test_money(test_money::refused);
  EXPECT_EQ(redeem(3, order(2).vouchers.voucher), "test_purchase");
  EXPECT_EQ(ask(pay_order{id(3), kBuyer}), "unsupported_payment_method");
}

TEST_F(payment_sources, a_test_payment_that_arrives_in_a_live_shop_buys_nothing) {
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)})), "ok");
  begin_by_card(1);
  sales.machine.take_test_money(test_money::refused);
  ASSERT_EQ(ask(test_payment_of(1)), "ok");
  EXPECT_EQ(order(1).status, order_status::reserved);
}

TEST_F(payment_sources, test_money_and_real_money_never_share_a_booking) {
  sales.machine.take_test_money(test_money::apart);
  issue(500);
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)})), "ok");
  begin_by_card(1);
  auto const late = test_payment_of(1);
  ASSERT_EQ(redeem(1, kGoodwill), "ok");
  EXPECT_EQ(ask(pay_order{id(1), kBuyer}), "test_and_real_money");
  ASSERT_EQ(ask(late), "ok");
  EXPECT_EQ(order(1).status, order_status::reserved);
}

TEST_F(payment_sources, ending_the_test_sales_leaves_real_ones_and_no_refund_to_send) {
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)})), "ok");
  begin_by_card(1);
  ASSERT_EQ(ask(test_payment_of(1)), "ok");
  order_pass(2);
  ASSERT_EQ(ask(pay_order{id(2), kBuyer}), "ok");
  ASSERT_EQ(ask(order_card{.order = id(3), .account = kBuyer, .product = "gift"}), "ok");
  ASSERT_EQ(ask(pay_order{id(3), kBuyer}), "ok");
  ASSERT_EQ(ask(hold_of(4, {leg(0, 0, 2)})), "ok");
  pay_by_card(4);

  auto const found = sales.machine.find_test_sales(10);
  EXPECT_EQ(found.orders, (std::vector{id(1), id(2), id(3)}));
  EXPECT_EQ(std::tuple(found.tickets, found.passes, found.gift_cards), std::tuple(1U, 1U, 1U));
  for (auto const n : {1U, 2U, 3U, 4U}) {
    ASSERT_EQ(ask(end_test_order{id(n)}), "ok");
    EXPECT_EQ(order(n).status, n == 4 ? order_status::ticketed : order_status::refunded);
  }
  EXPECT_EQ(sales.machine.find_test_sales(10).order_count, 0U);
  EXPECT_TRUE(sales.machine.under_way({}, 10).due.empty());
}

TEST_F(payment_sources, a_test_waitlist_request_ends_before_the_tickets_that_it_waits_for) {
  ASSERT_EQ(ask(hold_of(1, {leg(1, 0, 2)}, 4)), "ok");
  ASSERT_EQ(ask(pay_order{id(1), kBuyer}), "ok");
  ASSERT_EQ(
      ask(join_waitlist{.order = id(2),
                        .account = kBuyer,
                        .wishes = {{.departure = leg(1, 0, 2).departure, .to = stop_index{2}}},
                        .passengers = hold_of(2, {}).passengers}),
      "ok");
  ASSERT_EQ(ask(pay_order{id(2), kBuyer}), "ok");
  EXPECT_EQ(sales.machine.find_test_sales(10).orders, (std::vector{id(2), id(1)}));
}

TEST_F(payment_sources, a_live_shop_does_not_change_a_test_ticket) {
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)})), "ok");
  ASSERT_EQ(ask(pay_order{id(1), kBuyer}), "ok");
  sales.machine.take_test_money(test_money::refused);
  auto const change = change_tickets{
      .order = id(1), .account = kBuyer, .tickets = {}, .new_order = id(2), .leg = leg(1, 0, 2)};
  EXPECT_EQ(ask(change), "test_and_real_money");
}

TEST_F(payment_sources, a_rest_below_the_minimum_is_raised_and_its_excess_goes_back) {
  issue(1'970);
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)})), "ok");
  ASSERT_EQ(redeem(1, kGoodwill), "ok");
  begin_by_card(1, 50);
  complete_card(1);
  EXPECT_EQ(order(1).status, order_status::ticketed);
  EXPECT_EQ(due_back(), 20);
  EXPECT_EQ(refund(1), 2'000);
  EXPECT_EQ(std::pair(due_back(), spendable(kGoodwill)), std::pair(50L, 1'970L));
  wait(24h);  // the books close
}

TEST_F(payment_sources, a_page_opened_before_a_voucher_still_buys_the_ticket) {
  issue(500);
  ASSERT_EQ(ask(hold_of(1, {leg(0, 0, 2)})), "ok");
  begin_by_card(1);
  ASSERT_EQ(redeem(1, kGoodwill), "ok");
  complete_card(1);
  EXPECT_EQ(order(1).status, order_status::ticketed);
  EXPECT_EQ(due_back(), 500);
}

TEST_F(payment_sources, staff_refund_a_part_of_a_trip_that_is_over_while_the_return_is_ahead) {
  auto back = leg(2, 0, 2);
  back.departure.day = back.departure.day + 9;
  auto const price = count(buy(hold_of(1, {leg(0, 0, 2), back})).tickets[0].price);
  wait(std::chrono::days{4});
  auto const waive = [&](std::int64_t amount) {
    auto const waiver = fee_waiver{.staff = kStaff, .amount = minor_units{amount}};
    return ask(refund_tickets{.order = id(1), .account = {}, .tickets = {0}, .waived = waiver});
  };
  EXPECT_EQ(waive(price + 1), "refund_exceeds_payment");
  EXPECT_EQ(waive(500), "ok");
  EXPECT_EQ(due_back(), 500);
  EXPECT_EQ(ask(return_fee{.order = id(1), .waived = {kStaff}}), "ok");
  EXPECT_EQ(due_back(), price);
}

}  // namespace
}  // namespace chepiao::payment_sources_tests
