// Refunds as credit after a dispute or a refund at the provider.

#include "test/sales/engine/product_world.h"

namespace chepiao::credit_rule_tests {
namespace {

class credit_rule : public test::product_test {
 protected:
  static constexpr auto kPayment = payment_id{1, 77};

  // As order 1.
  void buy_by_card(command_body hold = test::hold_of(1, {leg(0, 0, 2)}, 2)) {
    ASSERT_EQ(ask(std::move(hold)), "ok");
    ASSERT_EQ(ask(begin_payment{.order = id(1),
                                .account = kBuyer,
                                .method = payment_method::stripe,
                                .payment = kPayment}),
              "ok");
    ASSERT_EQ(ask(take_payment{
                  .payment = kPayment, .amount = order(1).total, .money = {}, .reference = "pi_1"}),
              "ok");
  }
  void reverse(reversal_kind kind, reversal_state state, std::int64_t amount) {
    ASSERT_EQ(ask(record_reversal{.method = payment_method::stripe,
                                  .payment_reference = "pi_1",
                                  .money = {},
                                  .what = {.kind = kind,
                                           .state = state,
                                           .reference = "back",
                                           .amount = minor_units{amount}}}),
              "ok");
  }
  std::string_view refund_as_credit(std::uint64_t n) {
    auto const request =
        refund_tickets{.order = id(n), .account = kBuyer, .tickets = {}, .as_credit = true};
    auto const is_quoted = sales.machine.quote(request, sales.clock.now()).has_value();
    auto const answer = ask(request);
    EXPECT_EQ(is_quoted, answer == "ok");
    return answer;
  }
};

TEST_F(credit_rule, refuses_a_partly_charged_back_ticket_even_after_a_change) {
  buy_by_card();
  reverse(reversal_kind::dispute, reversal_state::completed, 2'000);
  EXPECT_EQ(refund_as_credit(1), "credit_not_available");
  ASSERT_EQ(ask(change(1, 2, leg(1, 0, 2))), "ok");
  restart();
  EXPECT_EQ(refund_as_credit(2), "credit_not_available");
}

TEST_F(credit_rule, refuses_a_pass_that_was_partly_refunded_at_the_provider) {
  buy_by_card(order_card{.order = id(1),
                         .account = kBuyer,
                         .product = "two",
                         .holder = passenger_ref{.passenger = passenger_id{8}}});
  reverse(reversal_kind::external_refund, reversal_state::completed, 700);
  EXPECT_EQ(refund_as_credit(1), "credit_not_available");
}

TEST_F(credit_rule, refuses_until_a_dispute_is_won) {
  buy_by_card();
  reverse(reversal_kind::dispute, reversal_state::open, 4'000);
  EXPECT_EQ(refund_as_credit(1), "credit_not_available");
  reverse(reversal_kind::dispute, reversal_state::cancelled, 4'000);
  EXPECT_EQ(refund_as_credit(1), "ok");
  EXPECT_EQ(count(order(1).vouchers.credited), 4'000);
}

TEST_F(credit_rule, refuses_until_a_partial_reversal_is_deducted_from_a_refund) {
  buy_by_card();
  reverse(reversal_kind::external_refund, reversal_state::completed, 500);
  EXPECT_EQ(refund_as_credit(1), "credit_not_available");
  ASSERT_EQ(refund(1, {0}), 2'000);
  ASSERT_EQ(
      ask(settle_payout{
          .payment = kPayment, .number = 1, .reference = "re_1", .covered = minor_units{500}}),
      "ok");
  EXPECT_EQ(refund_as_credit(1), "ok");
  EXPECT_EQ(count(order(1).vouchers.credited), 2'000);
}

}  // namespace
}  // namespace chepiao::credit_rule_tests
