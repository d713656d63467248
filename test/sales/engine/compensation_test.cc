#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "test/sales/engine/product_world.h"
#include "test/support/ticket_bits.h"

// What the engine guarantees about compensation, whatever its caller has worked out.

namespace chepiao::test::compensation_tests {
namespace {

class compensated : public product_test {
 protected:
  // Two tickets of 1,000 each.
  void buy_pair(std::uint64_t n) {
    buy({.order = id(n),
         .account = kBuyer,
         .legs = {leg(0, 0, 1)},
         .passengers = {{passenger_id{2 * n}, document_hash{2 * n}},
                        {passenger_id{2 * n + 1}, document_hash{2 * n + 1}}}});
  }
  static compensation_claim claim(std::uint64_t n, std::uint8_t ticket, std::int64_t total) {
    return {id(n), {{ticket, minor_units{total}}}};
  }
  std::string_view pay_claims(std::vector<compensation_claim> claims) {
    return ask(compensate_tickets{std::move(claims)});
  }
};

TEST_F(compensated, tickets_get_the_difference_up_to_their_price_also_after_a_snapshot) {
  buy_pair(1);
  ASSERT_EQ(pay_claims({claim(1, 0, 250)}), "ok");
  restart();
  EXPECT_EQ(pay_claims({claim(1, 0, 250)}), "already_compensated");
  EXPECT_EQ(pay_claims({claim(1, 0, 1'001)}), "refund_exceeds_payment");
  ASSERT_EQ(pay_claims({claim(1, 0, 1'000)}), "ok");
  EXPECT_EQ(count(order(1).returned), 1'000);
  EXPECT_EQ(order(1).status, order_status::ticketed);
}

TEST_F(compensated, claims_are_paid_all_or_none) {
  buy_pair(1);
  buy_pair(2);
  ASSERT_GT(refund(2, {0}), 0);
  EXPECT_EQ(pay_claims({claim(1, 0, 250), claim(2, 0, 250)}), "already_refunded");
  EXPECT_EQ(pay_claims({claim(1, 0, 250), claim(1, 1, 250)}), "invalid_field");
  EXPECT_EQ(pay_claims({claim(1, 0, 250), claim(2, 2, 250)}), "unknown_ticket");
  EXPECT_EQ(pay_claims({claim(1, 0, 250), claim(3, 0, 250)}), "unknown_order");
  EXPECT_EQ(count(order(1).returned), 0);
}

TEST_F(compensated, tickets_are_final_and_the_others_of_their_order_are_not) {
  buy_pair(1);
  ASSERT_EQ(pay_claims({claim(1, 0, 250)}), "ok");
  EXPECT_EQ(ask(refund_tickets{id(1), kBuyer, {0}}), "ticket_compensated");
  EXPECT_EQ(ask(change(1, 2, leg(1, 0, 1))), "ticket_compensated");
  EXPECT_EQ(ask(void_sale{id(1), account_id{99}, instant::max()}), "ticket_compensated");
  ASSERT_EQ(ask(cancel_departure{leg(0, 0, 1).departure, {}}), "ok");
  wait(seconds{1});
  EXPECT_EQ(order(1).refunded, ticket_bits(0b10));
  EXPECT_EQ(count(order(1).returned), 1'250);
}

TEST_F(compensated, verify_finds_a_ticket_that_is_also_refunded) {
  buy_pair(1);
  ASSERT_EQ(pay_claims({claim(1, 0, 250)}), "ok");
  ASSERT_GT(refund(1, {1}), 0);
  auto forged = sales.history;
  std::get<tickets_refunded>(forged.back().events.front()).tickets = {0};
  auto const findings = audit_of(forged).findings;
  ASSERT_FALSE(findings.empty());
  EXPECT_EQ(findings.front().code, "refunded_and_compensated");
}

}  // namespace
}  // namespace chepiao::test::compensation_tests
