#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "test/sales/engine/audited.h"
#include "test/sales/engine/desk.h"
#include "test/sales/engine/folded.h"
#include "test/sales/engine/memory_archive.h"

// Money that a payment provider takes, and what it leads to whenever it comes.

namespace chepiao::payments_tests {
namespace {

using test::hold_of;
using test::kToday;
using test::leg_of;
using test::small_world;

constexpr auto kTrain = service_id{0};
constexpr auto kAlice = account_id{1};
constexpr auto kBob = account_id{2};
constexpr auto kPrice = std::int64_t{2'000};  // two stops of 10 km, one yuan a kilometre

small_world one_train(std::uint16_t seats) {
  auto world = small_world{};
  world.add({.number = "G1", .stops = {"A", "B", "C"}, .classes = {{"second", seats}}});
  world.finish();
  return world;
}

payment_id payment(std::uint64_t n) {
  return {n, 77};
}

class shop {
 public:
  explicit shop(std::uint16_t seats = 1) : world_{one_train(seats)}, desk_{world_} {}
  ~shop() { test::expect_clean(desk_.history); }

  void hold(std::uint64_t n, account_id who = kAlice) {
    ASSERT_TRUE(desk_.ask(hold_of(n, {leg_of(kTrain, 0, 2)}, 1, who)).has_value());
  }
  result<order_view> begin(std::uint64_t n,
                           std::uint64_t order,
                           account_id who = kAlice,
                           payment_method by = payment_method::alipay) {
    return desk_.ask(
        begin_payment{.order = {0, order}, .account = who, .method = by, .payment = payment(n)});
  }
  result<order_view> told(std::uint64_t n, std::int64_t amount = kPrice, std::string by = "tx") {
    return desk_.ask(take_payment{.payment = payment(n),
                                  .amount = minor_units{amount},
                                  .money = {},
                                  .reference = std::move(by)});
  }
  void wait(milliseconds time) {
    desk_.clock.advance(time);
    desk_.run_timers();
  }
  order_status status(std::uint64_t n, account_id who = kAlice) {
    return desk_.machine.find_order({0, n}, who).value().status;
  }
  payment_view view(std::uint64_t n, account_id who = kAlice) {
    return desk_.machine.find_payment(payment(n), who).value();
  }
  std::vector<payout_view> due() { return desk_.machine.under_way({}, 100).due; }
  void pay_out_all() {
    for (auto const& one : due()) {
      ASSERT_TRUE(
          desk_
              .ask(settle_payout{.payment = one.payment, .number = one.number, .reference = "back"})
              .has_value());
    }
  }
  test::desk& desk() { return desk_; }
  bool is_in_memory(std::uint64_t n) {
    return desk_.machine.find_payment(payment(n), kAlice).has_value();
  }
  test::memory_archive archive() const { return test::archive_of(desk_.history); }
  engine reloaded() const { return test::reloaded(world_, desk_.machine); }

 private:
  small_world world_;
  test::desk desk_;
};

refusal_id code_of(result<order_view> const& r) {
  return r.has_value() ? refusal_code::not_found : r.error().code;
}

TEST(payment_by_provider, makes_tickets_once_the_provider_tells) {
  auto s = shop{};
  s.hold(1);
  ASSERT_TRUE(s.begin(1, 1).has_value());
  EXPECT_EQ(s.status(1), order_status::reserved);
  ASSERT_TRUE(s.told(1).has_value());
  EXPECT_EQ(s.status(1), order_status::ticketed);
  EXPECT_EQ(s.view(1).outcome, payment_outcome::paid);
  EXPECT_TRUE(s.due().empty());
}

TEST(payment_by_provider, told_a_hundred_times_is_one_payment) {
  auto s = shop{};
  s.hold(1);
  ASSERT_TRUE(s.begin(1, 1).has_value());
  ASSERT_TRUE(s.told(1).has_value());
  auto const events = s.desk().history.size();
  for (auto i = 0; i < 100; ++i) {
    EXPECT_TRUE(s.told(1).has_value());
  }
  EXPECT_EQ(s.desk().history.size(), events);
}

TEST(payment_by_provider, of_another_amount_currency_or_transaction_counts_for_nothing) {
  auto s = shop{};
  s.hold(1);
  ASSERT_TRUE(s.begin(1, 1).has_value());
  EXPECT_EQ(code_of(s.told(1, kPrice - 1)), refusal_code::payment_mismatch);
  EXPECT_EQ(code_of(s.told(2)), refusal_code::unknown_payment);
  auto const in_euro = take_payment{.payment = payment(1),
                                    .amount = minor_units{kPrice},
                                    .money = {{'E', 'U', 'R'}},
                                    .reference = "tx"};
  EXPECT_EQ(code_of(s.desk().ask(in_euro)), refusal_code::payment_mismatch);
  ASSERT_TRUE(s.told(1).has_value());
  EXPECT_EQ(code_of(s.told(1, kPrice, "another")), refusal_code::payment_mismatch);
}

TEST(payment_by_provider, that_comes_late_gets_the_same_seat_while_it_is_free) {
  auto s = shop{};
  s.hold(1);
  ASSERT_TRUE(s.begin(1, 1).has_value());
  s.wait(std::chrono::minutes{11});
  EXPECT_EQ(s.status(1), order_status::expired);
  ASSERT_TRUE(s.told(1).has_value());
  auto const told = s.view(1);
  EXPECT_EQ(told.outcome, payment_outcome::paid);
  auto const again = s.desk().machine.find_order(told.order, kAlice).value();
  EXPECT_EQ(again.status, order_status::ticketed);
  EXPECT_NE(again.order, (order_id{0, 1}));
  EXPECT_EQ(again.tickets.at(0).label,
            s.desk().machine.find_order({0, 1}, kAlice)->tickets.at(0).label);
  EXPECT_TRUE(s.due().empty());
}

TEST(payment_by_provider, that_comes_late_goes_back_when_the_seat_is_gone) {
  auto s = shop{};
  s.hold(1);
  ASSERT_TRUE(s.begin(1, 1).has_value());
  s.wait(std::chrono::minutes{11});
  s.hold(2, kBob);
  ASSERT_TRUE(s.told(1).has_value());
  EXPECT_EQ(s.view(1).outcome, payment_outcome::returned);
  ASSERT_EQ(s.due().size(), 1U);
  EXPECT_EQ(count(s.due().at(0).amount), kPrice);
  s.pay_out_all();
  EXPECT_TRUE(s.due().empty());
  EXPECT_EQ(count(s.view(1).due_back), 0);
}

TEST(payment_by_provider, is_late_by_a_day_and_an_hour_and_still_not_silent) {
  auto s = shop{};
  s.hold(1);
  ASSERT_TRUE(s.begin(1, 1).has_value());
  s.wait(std::chrono::minutes{11});
  ASSERT_TRUE(s.desk().ask(end_payment{payment(1)}).has_value());
  s.wait(std::chrono::hours{25});  // the train has left
  ASSERT_TRUE(s.desk().ask(
      s.archive().complete(take_payment{payment(1), minor_units{kPrice}, {}, "tx"})));
  EXPECT_EQ(s.view(1).outcome, payment_outcome::returned);
  EXPECT_EQ(s.due().size(), 1U);
}

TEST(payment_by_provider, at_the_very_end_of_the_hold_is_to_be_told_again) {
  auto s = shop{};
  s.hold(1);
  ASSERT_TRUE(s.begin(1, 1).has_value());
  s.desk().clock.advance(std::chrono::minutes{10});
  EXPECT_EQ(code_of(s.told(1)), refusal_code::hold_expired);
  s.desk().run_timers();
  ASSERT_TRUE(s.told(1).has_value());
  EXPECT_EQ(s.view(1).outcome, payment_outcome::paid);
}

TEST(payment_by_provider, after_the_buyer_cancelled_goes_back) {
  auto s = shop{};
  s.hold(1);
  ASSERT_TRUE(s.begin(1, 1).has_value());
  ASSERT_TRUE(s.desk().ask(cancel_order{{0, 1}, kAlice}).has_value());
  ASSERT_TRUE(s.told(1).has_value());
  EXPECT_EQ(s.view(1).outcome, payment_outcome::returned);
}

TEST(payment_by_provider, twice_for_one_order_pays_once_and_goes_back_once) {
  auto s = shop{};
  s.hold(1);
  ASSERT_TRUE(s.begin(1, 1).has_value());
  ASSERT_TRUE(s.begin(2, 1, kAlice, payment_method::wechat_pay).has_value());
  ASSERT_TRUE(s.told(2).has_value());
  ASSERT_TRUE(s.told(1).has_value());
  EXPECT_EQ(s.view(2).outcome, payment_outcome::paid);
  EXPECT_EQ(s.view(1).outcome, payment_outcome::returned);
}

TEST(payment_by_provider, has_so_many_tries) {
  auto s = shop{};
  s.hold(1);
  for (auto i = std::uint64_t{1}; i <= 5; ++i) {
    ASSERT_TRUE(s.begin(i, 1).has_value());
  }
  EXPECT_EQ(code_of(s.begin(6, 1)), refusal_code::payment_pending);
}

TEST(refund, goes_back_to_the_provider_that_took_the_money) {
  auto s = shop{};
  s.hold(1);
  ASSERT_TRUE(s.begin(1, 1).has_value());
  ASSERT_TRUE(s.told(1).has_value());
  ASSERT_TRUE(
      s.desk().ask(refund_tickets{.order = {0, 1}, .account = kAlice, .tickets = {}}).has_value());
  ASSERT_EQ(s.due().size(), 1U);
  EXPECT_EQ(s.due().at(0).reference, "tx");
  EXPECT_EQ(count(s.due().at(0).amount), kPrice);
  s.pay_out_all();
  s.pay_out_all();
  EXPECT_TRUE(s.due().empty());
}

TEST(payout, is_settled_once_and_only_if_it_is_due) {
  auto s = shop{};
  s.hold(1);
  ASSERT_TRUE(s.begin(1, 1).has_value());
  auto const settle = settle_payout{.payment = payment(1), .number = 1, .reference = {}};
  EXPECT_EQ(code_of(s.desk().ask(settle)), refusal_code::unknown_payout);
}

TEST(balance, pays_what_it_has_and_gets_it_back) {
  auto s = shop{};
  s.hold(1);
  auto const pay = pay_order{
      .order = {0, 1}, .account = kAlice, .method = payment_method::balance, .payment = payment(1)};
  EXPECT_EQ(code_of(s.desk().ask(pay)), refusal_code::insufficient_balance);
  auto const put_in =
      change_balance{.account = kAlice, .amount = minor_units{kPrice + 5}, .staff = account_id{9}};
  ASSERT_TRUE(s.desk().ask(put_in).has_value());
  ASSERT_TRUE(s.desk().ask(pay).has_value());
  EXPECT_EQ(count(s.desk().machine.balance(kAlice)), 5);
  ASSERT_TRUE(
      s.desk().ask(refund_tickets{.order = {0, 1}, .account = kAlice, .tickets = {}}).has_value());
  EXPECT_EQ(count(s.desk().machine.balance(kAlice)), kPrice + 5);
  EXPECT_TRUE(s.due().empty());
  auto const too_much =
      change_balance{.account = kAlice, .amount = minor_units{-kPrice - 6}, .staff = account_id{9}};
  EXPECT_EQ(code_of(s.desk().ask(too_much)), refusal_code::insufficient_balance);
}

TEST(cash, is_taken_by_staff_and_paid_out_by_staff) {
  auto s = shop{};
  s.hold(1);
  auto pay = pay_order{
      .order = {0, 1}, .account = kAlice, .method = payment_method::counter, .payment = payment(1)};
  EXPECT_EQ(code_of(s.desk().ask(pay)), refusal_code::unsupported_payment_method);
  pay.staff = account_id{9};
  pay.account = {};
  ASSERT_TRUE(s.desk().ask(pay).has_value());
  EXPECT_EQ(s.status(1), order_status::ticketed);
  ASSERT_TRUE(
      s.desk().ask(refund_tickets{.order = {0, 1}, .account = kAlice, .tickets = {}}).has_value());
  ASSERT_EQ(s.due().size(), 1U);
  EXPECT_EQ(s.due().at(0).method, payment_method::counter);
}

TEST(payments, survive_a_snapshot) {
  auto s = shop{2};
  s.hold(1);
  ASSERT_TRUE(s.begin(1, 1).has_value());
  ASSERT_TRUE(s.told(1).has_value());
  s.hold(2);
  ASSERT_TRUE(s.begin(2, 2).has_value());
  auto out = byte_writer{};
  s.desk().machine.save(out);
  auto const world = one_train(2);
  auto copy = engine{world.rules(), nullptr};
  auto in = byte_reader{out.bytes()};
  copy.load(in);
  EXPECT_EQ(copy.state_root(), s.desk().machine.state_root());
  EXPECT_EQ(copy.under_way({}, 9).open.size(), 1U);
}

// Order n is paid by card under the reference "pi_n", refunded, and leaves with its payment.
void archive_refunded_card_payment(shop& s, std::uint64_t n) {
  s.hold(n);
  ASSERT_TRUE(s.begin(n, n, kAlice, payment_method::stripe));
  ASSERT_TRUE(s.told(n, kPrice, "pi_" + std::to_string(n)));
  ASSERT_TRUE(s.desk().ask(refund_tickets{.order = {0, n}, .account = kAlice, .tickets = {}}));
  s.pay_out_all();
  s.wait(std::chrono::minutes{62});
  ASSERT_FALSE(s.is_in_memory(n));
}

record_reversal failure_of_refund() {
  return {.method = payment_method::stripe,
          .payment_reference = "pi_1",
          .money = {},
          .what = {.kind = reversal_kind::failed_refund,
                   .state = reversal_state::cancelled,
                   .reference = "back",
                   .amount = minor_units{kPrice},
                   .payout = 1}};
}

TEST(archived_payments, leave_with_their_orders_also_after_a_restart) {
  auto s = shop{};
  s.hold(1);
  ASSERT_TRUE(s.begin(1, 1));
  ASSERT_TRUE(s.desk().ask(end_payment{payment(1)}));
  ASSERT_TRUE(s.begin(2, 1));
  ASSERT_TRUE(s.told(2));
  s.wait(std::chrono::hours{2});
  EXPECT_TRUE(s.is_in_memory(1) && s.is_in_memory(2));
  EXPECT_EQ(s.reloaded().next_due().value().at, s.desk().machine.next_due().value().at);
  s.wait(std::chrono::days{3});
  s.wait(std::chrono::minutes{2});
  EXPECT_FALSE(s.is_in_memory(1) || s.is_in_memory(2));
  EXPECT_EQ(s.archive().find(payment(2))->what.row.reference, "tx");
  EXPECT_EQ(s.reloaded().state_root(), s.desk().machine.state_root());
}

TEST(archived_payments, take_late_money_once_until_they_are_forgotten) {
  auto s = shop{2};
  for (auto const n : {1U, 2U}) {
    s.hold(n);
    ASSERT_TRUE(s.begin(n, n));
    s.wait(std::chrono::minutes{11});
    ASSERT_TRUE(s.desk().ask(end_payment{payment(n)}));
  }
  s.wait(std::chrono::days{7});
  auto const notify = [&](std::uint64_t n) {
    return s.desk().ask(
        s.archive().complete(take_payment{payment(n), minor_units{kPrice}, {}, "tx"}));
  };
  EXPECT_EQ(code_of(s.told(1)), refusal_code::unknown_payment);
  ASSERT_TRUE(notify(1));
  ASSERT_TRUE(notify(1)) << "with the copy from before the money came";
  EXPECT_EQ(s.due().size(), 1U);
  s.pay_out_all();
  s.wait(std::chrono::days{2});
  auto const records = s.desk().history.size();
  EXPECT_TRUE(notify(1));
  EXPECT_EQ(code_of(notify(2)), refusal_code::unknown_payment);
  EXPECT_EQ(s.desk().history.size(), records);
}

TEST(archived_payments, are_not_restored_from_an_outdated_copy) {
  auto s = shop{};
  archive_refunded_card_payment(s, 1);
  auto const report = s.archive().complete(failure_of_refund());
  ASSERT_TRUE(s.desk().ask(report));
  ASSERT_EQ(s.due().size(), 1U);
  ASSERT_TRUE(
      s.desk().ask(settle_payout{.payment = payment(1), .number = 1, .reference = "again"}));
  s.wait(std::chrono::minutes{62});
  ASSERT_FALSE(s.is_in_memory(1));

  EXPECT_EQ(code_of(s.desk().ask(report)), refusal_code::overloaded);
  auto const restarted = s.reloaded();
  EXPECT_FALSE(restarted.decide({{}, report}, s.desk().clock.now()));
  auto const current = s.archive().complete(failure_of_refund());
  EXPECT_FALSE(restarted.decide({{}, current}, s.desk().clock.now()).value().happened);
}

TEST(archived_payments, do_not_stand_in_for_another_payment) {
  auto s = shop{};
  archive_refunded_card_payment(s, 1);
  auto report = s.archive().complete(failure_of_refund());
  report.payment_reference = "pi_2";
  EXPECT_EQ(code_of(s.desk().ask(report)), refusal_code::unknown_payment);
  auto const other =
      take_payment{payment(2), minor_units{kPrice}, {}, "pi_1", false, report.archived};
  EXPECT_EQ(code_of(s.desk().ask(other)), refusal_code::unknown_payment);
}

TEST(archived_payments, are_checked_by_the_audit) {
  auto s = shop{};
  archive_refunded_card_payment(s, 1);
  auto const archived = s.archive().find(payment(1))->what;
  auto const finding_of = [&](std::vector<event> events) {
    auto history = s.desk().history;
    history.push_back({.at = s.desk().clock.now(), .identity = {}, .result = {}, .events = events});
    auto const report = test::audit_of(history);
    return report.clean() ? std::string{} : std::string{report.findings.at(0).code};
  };
  auto without_refund = archived;
  without_refund.row.payouts.clear();
  EXPECT_EQ(finding_of({payment_restored{archived}}), "");
  EXPECT_EQ(finding_of({payment_restored{without_refund}}), "archived_payment_differs");
  EXPECT_EQ(finding_of({payment_restored{archived}, payments_archived{2, {without_refund}}}),
            "archived_payment_differs");
  EXPECT_EQ(finding_of({payment_restored{archived}, payment_restored{archived}}),
            "restored_payment_not_archived");
  EXPECT_EQ(finding_of({reversal_recorded{payment(1), failure_of_refund().what}}),
            "payment_unknown");
}

TEST(student_trips, are_forgotten_by_time) {
  auto s = shop{2};
  auto hold = hold_of(1, {leg_of(kTrain, 0, 2)});
  hold.passengers[0].type = passenger_type::student;
  ASSERT_TRUE(s.desk().ask(hold));
  ASSERT_TRUE(s.desk().ask(pay_order{.order = {0, 1}, .account = kAlice}));
  auto const size_after = [&](std::chrono::days time) {
    s.wait(time);
    // Only a day on which money has moved is closed.
    EXPECT_TRUE(s.desk().ask(change_balance{.account = kBob, .amount = minor_units{1}}));
    s.wait(std::chrono::days{1});
    return s.desk().machine.image().to_vector().size();
  };
  auto const with_trip = size_after(std::chrono::days{10});
  EXPECT_EQ(size_after(std::chrono::days{380}), with_trip);
  EXPECT_LT(size_after(std::chrono::days{10}), with_trip);
}

}  // namespace
}  // namespace chepiao::payments_tests
