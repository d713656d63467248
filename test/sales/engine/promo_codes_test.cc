// Promo codes: their terms, the counting of uses, and what the money does.

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <gtest/gtest.h>

#include "sales/command/promo_refusals.h"
#include "test/sales/engine/audited.h"
#include "test/sales/engine/desk.h"
#include "test/sales/engine/folded.h"

namespace chepiao::promo_codes_tests {
namespace {

using namespace std::chrono_literals;
using test::kToday;

constexpr auto kCode = "SPRING";
constexpr auto kFare = std::int64_t{2'000};

test::small_world one_train() {
  auto world = test::small_world{};
  world.add({.number = "G1", .stops = {"A", "B", "C"}, .classes = {{"second", 20}}});
  world.limits.unpaid_orders_per_account_max = 9;
  world.finish();
  return world;
}

promo_terms percent(std::uint8_t off, std::uint32_t max_uses = 0) {
  return {.percent_off = off, .money = {}, .max_uses = max_uses};
}

promo_terms amount(std::int64_t off) {
  return {.amount_off = minor_units{off}, .money = {}};
}

hold_seats with_code(std::uint64_t order, std::uint64_t account = 1, std::size_t people = 1) {
  auto hold =
      test::hold_of(order, {test::leg_of(service_id{0}, 0, 2)}, people, account_id{account});
  hold.promo = promo_claim{.code = kCode};
  return hold;
}

// Each test ends with an audit, a replay and a snapshot of what it did.
class promo_code : public testing::Test {
 protected:
  void TearDown() override {
    test::expect_clean(desk.history);
    auto const root = desk.machine.state_root();
    EXPECT_EQ(test::folded(world, desk.history).state_root(), root);
    EXPECT_EQ(test::reloaded(world, desk.machine).state_root(), root);
  }
  std::string_view ask(command_body body) {
    auto const answer = desk.ask(std::move(body));
    return answer ? "ok" : answer.error().code.row().wire_code;
  }
  void create(promo_terms const& terms) { ASSERT_EQ(ask(create_promo_code{kCode, terms}), "ok"); }
  void wait(milliseconds time) {
    desk.clock.advance(time);
    desk.run_timers();
  }
  promo_code_view code() const { return desk.machine.find_promo_codes(kCode).at(0); }
  std::string_view pay(std::uint64_t order) {
    return ask(pay_order{.order = {0, order}, .account = account_id{1}});
  }
  // Order 1 expires while its payment is at the provider.
  take_payment late_payment() {
    auto const total = desk.ask(with_code(1)).value().total;
    EXPECT_EQ(ask(begin_payment{{0, 1}, account_id{1}, payment_method::alipay, {1, 1}}), "ok");
    wait(world.limits.hold_time);
    return {.payment = {1, 1}, .amount = total, .money = {}, .reference = "tx"};
  }
  payment_outcome late_outcome() const {
    return desk.machine.find_payment({1, 1}, account_id{1}).value().outcome;
  }
  // The audit's first finding, had the code been defined with other terms.
  std::string finding_under(promo_terms const& terms) const {
    auto history = desk.history;
    std::get<promo_code_defined>(history.at(0).events.at(0)).terms = terms;
    auto log = journal::memory_log{std::make_shared<journal::memory_disk>()};
    log.begin_epoch(history.front().at, "test");
    log.append(history.back().at, static_cast<std::uint32_t>(history.size()), encode(history));
    return audit(log).findings.at(0).code;
  }

  test::small_world world = one_train();
  test::desk desk{world};
};

TEST_F(promo_code, is_spread_over_the_tickets_to_the_last_minor_unit) {
  create(amount(1'000));
  auto const order = desk.ask(with_code(1, 1, 3)).value();
  EXPECT_EQ(order.promo, (promo_use{kCode, minor_units{1'000}}));
  EXPECT_EQ(count(order.total), 3 * kFare - 1'000);
  auto prices = std::vector<std::int64_t>{};
  for (auto const& ticket : order.tickets) {
    prices.push_back(count(ticket.price));
  }
  EXPECT_EQ(prices, (std::vector<std::int64_t>{1'667, 1'667, 1'666}));
}

TEST_F(promo_code, comes_back_from_an_unpaid_order) {
  create(percent(10, 1));
  ASSERT_EQ(ask(with_code(1)), "ok");
  EXPECT_EQ(ask(with_code(2, 2)), "promo_code_used_up");
  ASSERT_EQ(ask(cancel_order{{0, 1}, account_id{1}}), "ok");
  ASSERT_EQ(ask(with_code(2, 2)), "ok");
  EXPECT_EQ(code().unpaid, 1U);
  wait(world.limits.hold_time);
  EXPECT_EQ(code().uses, 0U);
  EXPECT_EQ(ask(with_code(3, 3)), "ok");
}

TEST_F(promo_code, stays_used_after_a_refund_of_what_was_paid) {
  create(percent(25, 1));
  ASSERT_EQ(ask(with_code(1)), "ok");
  ASSERT_EQ(pay(1), "ok");
  EXPECT_EQ(code().unpaid, 0U);
  EXPECT_EQ(count(desk.ask(refund_tickets{{0, 1}, account_id{1}, {}}).value().returned), 1'500);
  wait(2min);
  ASSERT_EQ(desk.machine.count().orders, 0U) << "the order has left memory";
  EXPECT_EQ(ask(with_code(2, 2)), "promo_code_used_up");
}

TEST_F(promo_code, has_a_limit_per_account_that_outlasts_a_snapshot) {
  auto terms = percent(10);
  terms.max_uses_per_account = 1;
  create(terms);
  ASSERT_EQ(ask(with_code(1)), "ok");
  EXPECT_EQ(ask(with_code(2)), "promo_code_already_used");
  auto guest = with_code(2, 2);
  guest.promo = promo_claim{.code = kCode, .by_guest = true};
  EXPECT_EQ(ask(guest), "promo_code_needs_account");
  EXPECT_EQ(ask(with_code(2, 2)), "ok");

  auto copy = test::reloaded(world, desk.machine);
  auto const now = desk.clock.now();
  EXPECT_EQ(copy.decide({{}, with_code(3)}, now).error().code,
            refusal_code::promo_code_already_used);
  copy.apply(copy.decide({{}, cancel_order{{0, 1}, account_id{1}}}, now).value().happened.value());
  EXPECT_TRUE(copy.decide({{}, with_code(3)}, now).has_value());
}

TEST_F(promo_code, is_valid_in_its_period_while_it_is_switched_on) {
  EXPECT_EQ(ask(with_code(1)), "unknown_promo_code");
  auto terms = percent(10);
  terms.valid_from = desk.clock.now() + 1s;
  terms.valid_until = desk.clock.now() + 2s;
  create(terms);
  EXPECT_EQ(ask(with_code(1)), "promo_code_not_valid_now");
  wait(1s);
  ASSERT_EQ(ask(enable_promo_code{kCode, false}), "ok");
  EXPECT_EQ(ask(with_code(1)), "promo_code_not_valid_now");
  ASSERT_EQ(ask(enable_promo_code{kCode, true}), "ok");
  EXPECT_EQ(ask(with_code(1)), "ok");
  wait(1s);
  EXPECT_EQ(ask(with_code(2)), "promo_code_not_valid_now");
  EXPECT_EQ(pay(1), "ok");
}

TEST_F(promo_code, needs_its_days_of_travel_and_its_minimum) {
  auto terms = percent(10);
  terms.first_travel_day = terms.last_travel_day = kToday;
  terms.minimum_total = minor_units{2 * kFare};
  create(terms);
  EXPECT_EQ(ask(with_code(1)), "promo_code_below_minimum");
  auto two_days = with_code(1);
  two_days.legs.push_back(test::leg_of(service_id{0}, 0, 2, kToday + 1));
  EXPECT_EQ(ask(two_days), "promo_code_not_applicable");
  EXPECT_EQ(ask(with_code(1, 1, 2)), "ok");
}

TEST_F(promo_code, may_make_an_order_free) {
  create(amount(10 * kFare));
  EXPECT_EQ(desk.ask(with_code(1)).value().promo, (promo_use{kCode, minor_units{kFare}}));
  auto const paid = desk.ask(pay_order{{0, 1}, account_id{1}, payment_method::balance, {1, 1}});
  EXPECT_EQ(paid.value().status, order_status::ticketed);
  EXPECT_EQ(count(desk.ask(refund_tickets{{0, 1}, account_id{1}, {}}).value().returned), 0);
}

TEST_F(promo_code, is_bound_by_a_quote_that_takes_no_use) {
  create(percent(10));
  auto hold = with_code(1);
  auto const quote = desk.machine.quote(hold, desk.clock.now()).value();
  EXPECT_EQ(quote.promo, (promo_use{kCode, minor_units{200}}));
  EXPECT_EQ(code().uses, 0U);
  hold.quoted = quoted_cost{.to_pay = quote.to_pay, .valid_until = desk.clock.now() + 1min};
  ASSERT_EQ(ask(edit_promo_code{kCode, percent(5)}), "ok");
  EXPECT_EQ(ask(hold), "quote_outdated");
}

TEST_F(promo_code, is_used_again_by_a_late_payment) {
  create(percent(10, 1));
  ASSERT_EQ(ask(late_payment()), "ok");
  EXPECT_EQ(late_outcome(), payment_outcome::paid);
  EXPECT_EQ(code().uses, 1U);
  EXPECT_EQ(code().unpaid, 0U);
}

TEST_F(promo_code, that_another_took_meanwhile_sends_a_late_payment_back) {
  create(percent(10, 1));
  auto const late = late_payment();
  auto other_day = with_code(2, 2);
  other_day.legs = {test::leg_of(service_id{0}, 0, 2, kToday + 1)};
  ASSERT_EQ(ask(other_day), "ok");
  ASSERT_EQ(ask(late), "ok");
  EXPECT_EQ(late_outcome(), payment_outcome::returned);
  EXPECT_EQ(code().uses, 1U);
}

TEST_F(promo_code, keeps_a_hold_from_being_reduced) {
  create(amount(1'000));
  ASSERT_EQ(ask(with_code(1, 1, 2)), "ok");
  auto fewer = test::hold_of(1, {});
  fewer.order = {0, 2};
  fewer.instead_of = order_id{0, 1};
  EXPECT_EQ(ask(fewer), "not_cancellable");
}

TEST_F(promo_code, is_created_once_and_with_sound_terms) {
  EXPECT_EQ(ask(create_promo_code{"A B", percent(10)}), "invalid_field");
  EXPECT_EQ(ask(create_promo_code{kCode, percent(0)}), "invalid_field");
  EXPECT_EQ(ask(create_promo_code{kCode, percent(101)}), "invalid_field");
  EXPECT_EQ(ask(edit_promo_code{kCode, percent(10)}), "unknown_promo_code");
  create(percent(10));
  create(percent(10));
  EXPECT_EQ(desk.history.size(), 1U);
  EXPECT_EQ(ask(create_promo_code{kCode, percent(20)}), "promo_code_exists");
}

TEST_F(promo_code, that_was_misused_is_found_by_the_audit) {
  create(percent(10));
  ASSERT_EQ(ask(with_code(1)), "ok");
  ASSERT_EQ(ask(with_code(2)), "ok");
  EXPECT_EQ(finding_under(percent(10, 1)), "promo_code_overused");
  EXPECT_EQ(finding_under(percent(11)), "discount_of_another_amount");
  auto terms = percent(10);
  terms.max_uses_per_account = 1;
  EXPECT_EQ(finding_under(terms), "promo_code_overused_by_account");
  terms.valid_until = desk.clock.now();
  EXPECT_EQ(finding_under(terms), "promo_code_not_valid");
}

}  // namespace
}  // namespace chepiao::promo_codes_tests
