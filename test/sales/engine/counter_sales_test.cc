#include <gtest/gtest.h>

#include "test/sales/engine/product_world.h"
#include "test/support/ticket_bits.h"

// Split payments, corrected tenders, voids and goodwill.

namespace chepiao::test::counter_sales_tests {
namespace {

constexpr auto kClerk = account_id{99};

small_world world_with_fees() {
  auto out = world_with_products();
  out.after_sale = rulebook::parse(R"(
[[set]]
id = 1
name = "fees"
valid_from = 2020-01-01
refund = { tiers = [{ at_least = "0h", percent = 20 }] }
change = { times = "any", tiers = [{ when = "before_departure", at_least = "0h", percent = 10 }] }

[[set]]
id = 2
name = "saver"
valid_from = 2020-01-01
products = ["saver"]
)",
                                   "rules.toml");
  return out;
}

class counter_sales : public product_test {
 protected:
  counter_sales() : product_test{world_with_fees()} {}

  static hold_seats sale(std::uint64_t n, std::vector<leg_request> legs = {leg(0, 0, 1)}) {
    return {.order = id(n),
            .account = kBuyer,
            .legs = std::move(legs),
            .passengers = {{passenger_id{n}, document_hash{n}}}};
  }
  std::string_view split(std::uint64_t n, std::int64_t cash, std::int64_t card) {
    return ask(pay_order{id(n),
                         {},
                         payment_method::counter,
                         {n, 0},
                         kClerk,
                         {{{}, minor_units{cash}}, {{"card"}, minor_units{card}}}});
  }
  std::string_view undo(std::uint64_t n) { return ask(void_sale{id(n), kClerk, instant::max()}); }
  std::string_view goodwill(std::uint64_t n, std::int64_t amount) {
    return ask(return_fee{id(n), minor_units{amount}, {kClerk}});
  }
  correct_tender correction(std::uint64_t number, std::string from, std::string to) const {
    return {{.order = id(1),
             .number = number,
             .staff = account_id{98},
             .money = world.schedule.money,
             .amount = minor_units{1'000},
             .from = std::move(from),
             .to = {std::move(to)}}};
  }
  std::int64_t last_corrected() const {
    return count(std::get<tender_corrected>(sales.history.back().events.back()).amount);
  }
  std::int64_t due(std::string_view tender) const {
    auto sum = minor_units{};
    for (auto const& each : sales.machine.under_way({}, 99).due) {
      sum += each.reference == tender ? each.amount : minor_units{};
    }
    return count(sum);
  }
};

TEST_F(counter_sales, tenders_must_add_up_and_survive_a_snapshot) {
  ASSERT_EQ(ask(sale(1)), "ok");
  EXPECT_EQ(split(1, 400, 599), "tenders_mismatch");
  EXPECT_EQ(split(1, 400, 601), "tenders_mismatch");
  EXPECT_EQ(split(1, -1, 1001), "tenders_mismatch");
  ASSERT_EQ(split(1, 400, 600), "ok");
  restart();
  EXPECT_EQ(refund(1), 800);
  EXPECT_EQ(due("card"), 600);
  EXPECT_EQ(due(""), 200);
}

TEST_F(counter_sales, a_corrected_tender_gets_the_refund_also_after_a_change_and_a_snapshot) {
  ASSERT_EQ(ask(sale(1)), "ok");
  ASSERT_EQ(split(1, 400, 600), "ok");
  ASSERT_EQ(ask(change(1, 2, leg(1, 0, 1))), "ok");
  ASSERT_EQ(pay(2), "ok");
  auto const supplement = count(order(2).total - order(1).total) + 100;  // with the change fee
  ASSERT_EQ(ask(correction(1, "", "cheque")), "ok");
  EXPECT_EQ(last_corrected(), 400);
  restart();
  EXPECT_EQ(ask(correction(1, "card", "")), "overloaded") << "its number is taken";
  auto const returned = refund(2);
  EXPECT_EQ(due(""), supplement);
  EXPECT_EQ(due("card"), 600);
  EXPECT_EQ(due("cheque"), returned - supplement - 600);
}

TEST_F(counter_sales, a_correction_moves_only_what_refunds_have_left) {
  auto const paid = count(buy(sale(1, {leg(0, 0, 1), leg(2, 1, 2)})).total);
  EXPECT_EQ(ask(correction(1, "card", "")), "tender_not_held");
  EXPECT_EQ(ask(correction(1, "", "")), "invalid_field");
  auto const returned = refund(1, {1});
  EXPECT_EQ(ask(correction(1, "", "card")), "refund_due");
  ASSERT_EQ(ask(settle_payout{.payment = {7, 1}, .number = 1, .reference = {}, .staff = kClerk}),
            "ok");
  auto asked = correction(1, "", "card");
  asked.correction.amount = minor_units{paid - returned - 1};
  EXPECT_EQ(ask(asked), "overloaded") << "more than the caller has counted";
  asked.correction.amount = minor_units{paid};
  ASSERT_EQ(ask(asked), "ok");
  EXPECT_EQ(last_corrected(), paid - returned);
  EXPECT_EQ(ask(correction(2, "", "card")), "tender_not_held");
  ASSERT_EQ(goodwill(1, 100), "ok");
  EXPECT_EQ(due("card"), 100);
}

TEST_F(counter_sales, a_correction_of_an_order_that_has_left_needs_the_stored_amount) {
  buy(sale(1));
  for (auto day = 0; day < 12; ++day) {
    wait(std::chrono::hours{24});
  }
  auto asked = correction(1, "", "card");
  EXPECT_EQ(ask(asked), "unknown_order");
  asked.held = minor_units{};
  EXPECT_EQ(ask(asked), "tender_not_held");
  asked.held = minor_units{300};
  ASSERT_EQ(ask(asked), "ok");
  EXPECT_EQ(last_corrected(), 300);
}

TEST_F(counter_sales, verify_finds_a_correction_of_more_than_was_paid) {
  buy(sale(1));
  ASSERT_EQ(ask(correction(1, "", "card")), "ok");
  auto forged = sales.history;
  std::get<tender_corrected>(forged.back().events.back()).amount = minor_units{1'001};
  auto const findings = audit_of(forged).findings;
  ASSERT_EQ(findings.size(), 1U);
  EXPECT_EQ(findings.front().code, "tender_miscorrected");
}

TEST_F(counter_sales, a_void_returns_a_non_refundable_fare_its_voucher_and_its_promo_use) {
  auto const voucher = voucher_from(8, false);
  auto terms = promo_terms{};
  terms.percent_off = 10;
  terms.max_uses = 1;
  ASSERT_EQ(ask(create_promo_code{"ONCE", terms}), "ok");
  ASSERT_EQ(ask(issue_voucher{voucher, minor_units{100}, kClerk}), "ok");
  auto hold = sale(1, {leg(0, 0, 1, "saver")});
  hold.promo = promo_claim{"ONCE"};
  ASSERT_EQ(ask(hold), "ok");
  ASSERT_EQ(ask(redeem_voucher{id(1), kBuyer, voucher, {9, 9}}), "ok");
  ASSERT_EQ(split(1, 50, 300), "ok");
  EXPECT_EQ(refund(1), -1);

  EXPECT_EQ(ask(void_sale{id(1), kClerk, sales.clock.now()}), "void_too_late");
  EXPECT_EQ(undo(1), "ok");
  EXPECT_EQ(count(order(1).returned), 450);
  EXPECT_EQ(count(sales.machine.balance(voucher)), 100);
  EXPECT_EQ(due("card") + due(""), 0) << "paid out in the same record";
  EXPECT_EQ(undo(1), "not_voidable");
  hold.order = id(2);
  EXPECT_EQ(ask(hold), "ok");
}

TEST_F(counter_sales, nothing_unpaid_changed_refunded_or_used_is_voided) {
  ASSERT_EQ(ask(sale(1)), "ok");
  EXPECT_EQ(undo(1), "not_voidable");
  ASSERT_EQ(pay(1), "ok");
  ASSERT_EQ(ask(change(1, 2, leg(1, 0, 1))), "ok");
  EXPECT_EQ(undo(1), "not_voidable");
  ASSERT_EQ(pay(2), "ok");
  EXPECT_EQ(undo(2), "not_voidable");

  buy(sale(3, {leg(0, 0, 1), leg(2, 1, 2)}));
  ASSERT_GT(refund(3, {1}), 0);
  EXPECT_EQ(undo(3), "not_voidable");

  buy(sale(4));
  wait(std::chrono::hours{20});
  ASSERT_EQ(ask(check_in{id(4), 0, kClerk}), "ok");
  EXPECT_EQ(undo(4), "not_voidable");
  EXPECT_EQ(ask(void_sale{id(4), kClerk, sales.clock.now(), true}), "void_too_late");
  EXPECT_EQ(order(4).checked_in, ticket_bits(1));
  EXPECT_EQ(ask(void_sale{id(4), kClerk, instant::max(), true}), "ok");
  EXPECT_EQ(order(4).checked_in, ticket_bits(0));
}

TEST_F(counter_sales, a_void_leaves_no_child_alone) {
  buy(sale(1));
  auto child = sale(2);
  child.passengers.front().type = passenger_type::child;
  child.accompanies = id(1);
  buy(child);
  EXPECT_EQ(undo(1), "child_alone");
  EXPECT_EQ(undo(2), "ok");
  EXPECT_EQ(undo(1), "ok");
}

TEST_F(counter_sales, a_void_returns_all_of_a_pass_that_has_begun) {
  ASSERT_EQ(
      ask(order_card{id(1), kBuyer, "week", passenger_ref{passenger_id{1}, document_hash{1}}}),
      "ok");
  ASSERT_EQ(pay(1), "ok");
  EXPECT_EQ(undo(1), "ok");
  EXPECT_EQ(count(order(1).returned), 7000);
}

TEST_F(counter_sales, goodwill_returns_a_fee_once_and_no_lost_discount) {
  buy(sale(1, {leg(0, 0, 1), leg(2, 1, 2)}));
  EXPECT_EQ(goodwill(1, 1), "fee_not_returnable");
  ASSERT_EQ(refund(1, {1}), 620);  // 900, less 20 % and the other leg's discount of 100
  EXPECT_EQ(goodwill(1, 181), "fee_not_returnable");
  EXPECT_EQ(goodwill(1, 80), "ok");
  restart();
  EXPECT_EQ(count(order(1).returnable_fees), 100);
  EXPECT_EQ(goodwill(1, 100), "ok");
  EXPECT_EQ(goodwill(1, 1), "fee_not_returnable");
  // Its idempotency key keeps the ended order in the engine.
  ASSERT_TRUE(sales.ask(refund_tickets{id(1), kBuyer, {}}, key(1)));
  EXPECT_EQ(goodwill(1, 180), "ok");
  EXPECT_EQ(due(""), 1800);

  auto twice = sales.history;
  twice.push_back(twice.back());
  EXPECT_EQ(audit_of(twice).findings.at(0).code, "more_returned_than_kept");
}

TEST_F(counter_sales, goodwill_returns_a_change_fee_only_once_it_is_paid) {
  buy(sale(1));
  ASSERT_EQ(ask(change(1, 2, leg(1, 0, 1))), "ok");
  EXPECT_EQ(goodwill(2, 100), "fee_not_returnable");
  ASSERT_EQ(pay(2), "ok");
  EXPECT_EQ(goodwill(2, 100), "ok");
  EXPECT_EQ(refund(2), 800);
  EXPECT_EQ(due(""), 900);
  EXPECT_EQ(goodwill(2, 200), "unknown_order") << "it is leaving the engine, and is recalled";
}

}  // namespace
}  // namespace chepiao::test::counter_sales_tests
