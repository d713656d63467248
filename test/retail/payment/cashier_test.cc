#include "retail/payment/cashier.h"

#include <gtest/gtest.h>

#include "test/retail/payment/pay_world.h"

namespace chepiao::payment {
namespace {

using namespace std::chrono_literals;

constexpr auto kFare = minor_units{12'300};

class a_cashier : public ::testing::Test {
 protected:
  charge open(brand by = brand::wechat_pay, seconds time_to_pay = 600s) {
    auto const what = world_.till.begin(by, kFare, time_to_pay);
    EXPECT_FALSE(world_.show(what, by).empty());
    return what;
  }
  emulators::emulator& of(brand by) { return world_.provider_of(by); }

  test::pay_world world_;
};

TEST_F(a_cashier, asks_when_the_notice_was_lost) {
  world_.desk.is_closed = true;
  auto const what = open();
  world_.run_for(5s);
  ASSERT_TRUE(world_.wechat.pay(to_text(what.id)));
  world_.run_for(60s);
  EXPECT_TRUE(world_.till.at(what.id).is_ticketed);
}

TEST_F(a_cashier, asks_at_once_when_somebody_waits) {
  world_.desk.is_closed = true;
  auto const what = open();
  world_.run_for(3s);
  ASSERT_TRUE(world_.wechat.pay(to_text(what.id)));
  for (auto i = 0; i < 5; ++i) {  // as a page does that waits
    world_.cashier->hurry(what.id);
    world_.run_for(1s);
  }
  EXPECT_TRUE(world_.till.at(what.id).is_ticketed);
}

TEST_F(a_cashier, closes_what_is_not_paid_in_time) {
  for (auto const by : {brand::alipay, brand::wechat_pay, brand::stripe}) {
    auto const what = open(by);
    world_.run_for(600s + 1s);
    EXPECT_TRUE(world_.till.at(what.id).is_ended) << name_of(by);
    EXPECT_FALSE(of(by).pay(to_text(what.id)));
  }
}

TEST_F(a_cashier, closes_the_payment_of_an_order_that_is_over) {
  for (auto const by : {brand::alipay, brand::wechat_pay, brand::stripe}) {
    auto const what = open(by);
    world_.run_for(30s);
    world_.till.cancel_order(what.id);
    world_.run_for(21s);
    EXPECT_TRUE(world_.till.at(what.id).is_ended) << name_of(by);
    EXPECT_FALSE(of(by).pay(to_text(what.id)));
  }
}

TEST_F(a_cashier, gives_money_back_that_came_too_late) {
  auto const what = open();
  world_.desk.is_closed = true;
  world_.run_for(10s);
  ASSERT_TRUE(world_.wechat.pay(to_text(what.id)));
  world_.till.cancel_order(what.id);
  world_.run_for(120s);
  auto const& e = world_.till.at(what.id);
  EXPECT_FALSE(e.is_ticketed);
  EXPECT_EQ(e.settled.size(), 1U);
  EXPECT_EQ(of(brand::wechat_pay).kept(to_text(what.id)), minor_units{0});
}

TEST_F(a_cashier, ends_nothing_while_the_provider_is_silent) {
  auto const what = open();
  ASSERT_TRUE(world_.wechat.pay(to_text(what.id)));
  world_.wechat.spoil.is_down = true;
  world_.run_for(25h);
  EXPECT_FALSE(world_.till.at(what.id).is_ended);
  ASSERT_EQ(world_.cashier->worries().size(), 1U);
  EXPECT_EQ(world_.cashier->worries()[0].payment, what.id);
  world_.wechat.spoil.is_down = false;
  world_.run_for(2h);
  EXPECT_TRUE(world_.till.at(what.id).taken);
  EXPECT_EQ(world_.wechat.kept(to_text(what.id)), minor_units{0}) << "25 hours late: given back";
  EXPECT_TRUE(world_.cashier->worries().empty());
}

TEST_F(a_cashier, goes_on_after_a_restart_where_another_one_stopped) {
  auto const what = open();
  ASSERT_TRUE(world_.wechat.pay(to_text(what.id)));
  world_.run_for(1s);
  world_.line.tamper = [](outbound::answer& said) {  // it is done, and nobody hears of it
    if (said.body.contains("refund_id")) said = {.status = 504};
  };
  world_.till.owe(what.id, minor_units{300});
  world_.run_for(50s);
  EXPECT_EQ(world_.wechat.kept(to_text(what.id)), kFare - minor_units{300});
  EXPECT_TRUE(world_.till.at(what.id).settled.empty());
  world_.line.tamper = {};
  world_.open_desk();
  world_.run_for(1s);
  EXPECT_EQ(world_.till.at(what.id).settled.size(), 1U);
  EXPECT_EQ(world_.wechat.kept(to_text(what.id)), kFare - minor_units{300});
}

TEST_F(a_cashier, leaves_alone_what_was_given_back_by_hand) {
  auto const what = open();
  ASSERT_TRUE(world_.wechat.pay(to_text(what.id)));
  world_.run_for(1s);
  world_.wechat.spoil.refunds_refused = 1000;
  world_.till.owe(what.id, kFare);
  world_.run_for(30s);
  ASSERT_EQ(world_.cashier->worries().size(), 1U);
  EXPECT_EQ(world_.cashier->worries()[0].payout, 1U);
  EXPECT_EQ(world_.cashier->worries()[0].amount, kFare);
  world_.till.settle(what.id, 1, {.is_done = true, .reference = "by hand"}, [](auto) {});
  world_.wechat.spoil.refunds_refused = 0;
  world_.run_for(3h);
  EXPECT_EQ(world_.wechat.kept(to_text(what.id)), kFare) << "the buyer has it already";
  EXPECT_TRUE(world_.cashier->worries().empty());
}

TEST_F(a_cashier, asks_ever_less_often) {
  auto const what = open();
  ASSERT_TRUE(world_.wechat.pay(to_text(what.id)));
  world_.run_for(1s);
  world_.wechat.spoil.refunds_refused = 1000;
  world_.till.owe(what.id, kFare);
  auto const& calls = world_.line.calls_to[std::to_underlying(brand::wechat_pay)];
  auto const before = calls;
  world_.run_for(24h);
  EXPECT_LE(calls - before, 40);
  EXPECT_GE(calls - before, 20);
}

TEST_F(a_cashier, has_a_provider_that_is_slow_hold_up_no_other) {
  for (auto i = 0; i < 100; ++i) {
    open(brand::wechat_pay);
  }
  auto const paid = open(brand::stripe);
  world_.wechat.spoil.is_down = true;
  world_.desk.is_closed = true;
  auto const before = world_.line.calls;
  world_.open_desk({.calls_max = 8});
  world_.run_for(1s);
  ASSERT_TRUE(of(brand::stripe).pay(to_text(paid.id)));
  world_.run_for(59s);
  EXPECT_TRUE(world_.till.at(paid.id).is_ticketed);
  EXPECT_LE(world_.line.calls - before, 8 * 7 + 10) << "8 calls of ten seconds each at a time";
}

TEST_F(a_cashier, lists_payments_of_a_provider_that_is_not_set_up) {
  auto const what = open(brand::alipay);
  world_.all[0] = nullptr;
  world_.run_for(601s);
  ASSERT_EQ(world_.cashier->worries().size(), 1U);
  EXPECT_FALSE(world_.till.at(what.id).is_ended);
}

// Everything at once, by chance: in the end each cent is a ticket, or with its buyer again.
TEST(money, is_neither_lost_nor_made_whatever_goes_wrong) {
  for (auto seed = std::uint64_t{1}; seed <= 3; ++seed) {
    auto world = test::pay_world{test::pay_world::quick_keys(), seed};
    auto chance = test::seeded_rng{seed + 100};
    auto const brands = std::array{brand::alipay, brand::wechat_pay, brand::stripe};
    for (auto const by : brands) {
      world.provider_of(by).spoil = {.requests_lost = 50,
                                     .answers_lost = 50,
                                     .notices_twice = 100,
                                     .notices_late = 200,
                                     .notices_forged = 100,
                                     .refunds_refused = 200,
                                     .refunds_slow = 200};
    }
    auto paid = 0;
    for (auto i = 0; i < 400; ++i) {
      auto const by = brands[chance.below(3)];
      auto const what = world.till.begin(
          by, minor_units{static_cast<std::int64_t>(1 + chance.below(100'000))}, 600s);
      auto const is_shown = !world.show(what, by).empty();
      world.future.after(milliseconds{chance.below(700'000)}, [&world, &paid, by, what, is_shown] {
        paid += is_shown && world.provider_of(by).pay(to_text(what.id)) ? 1 : 0;
      });
      if (chance.below(4) == 0) {
        world.future.after(milliseconds{chance.below(600'000)},
                           [&world, what] { world.till.cancel_order(what.id); });
      }
      world.run_for(milliseconds{chance.below(10'000)});
      if (chance.below(100) == 0) {
        // Calls that are under way belong to the old one: it is let go only when they are over.
        world.future.run_for(15s);
        world.open_desk();
      }
    }
    for (auto const by : brands) {
      world.provider_of(by).spoil = {};
    }
    world.run_for(96h);
    EXPECT_GT(paid, 200);
    auto tickets = 0;
    for (auto const& [id, e] : world.till.entries()) {
      EXPECT_TRUE(e.taken || e.is_ended) << to_text(id) << " of seed " << seed;
      EXPECT_TRUE(e.due.empty()) << to_text(id) << " of seed " << seed;
      EXPECT_EQ(world.provider_of(e.open.by).kept(to_text(id)),
                e.is_ticketed ? e.open.what.amount : minor_units{0})
          << to_text(id) << " of seed " << seed;
      tickets += e.is_ticketed ? 1 : 0;
    }
    EXPECT_GT(tickets, 100);
    for (auto const by : brands) {
      EXPECT_GT(world.provider_of(by).forgeries_sent, 0U);
      EXPECT_EQ(world.provider_of(by).forgeries_taken, 0U);
    }
    EXPECT_TRUE(world.cashier->worries().empty());
  }
}

}  // namespace
}  // namespace chepiao::payment
