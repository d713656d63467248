#include "retail/payment/lost_payments.h"

#include <gtest/gtest.h>

#include "platform/journal/memory_log.h"
#include "retail/payment/bill_days.h"
#include "sales/event/record.h"
#include "test/retail/payment/pay_world.h"

namespace chepiao::payment::restore_tests {
namespace {

using namespace std::chrono_literals;

constexpr auto kTicket = minor_units{1'000};

class after_a_restore : public testing::TestWithParam<brand> {
 protected:
  after_a_restore() { log_.begin_epoch(restored_to_, "test"); }

  emulators::emulator& provider_side() { return world_.provider_of(GetParam()); }

  charge pay_three_tickets() {
    auto const what = world_.till.begin(GetParam(), kTicket + kTicket + kTicket, 600s);
    world_.show(what, GetParam());
    EXPECT_TRUE(provider_side().pay(to_text(what.id)));
    world_.run_for(60s);
    return what;
  }

  // The old server paid it, and the till knows nothing of it.
  void pay_lost_refund(charge const& of, minor_units amount) {
    world_[GetParam()].refund({.payment = of.id,
                               .number = 1,
                               .amount = amount,
                               .money = {},
                               .paid = of.amount,
                               .reference = world_.till.at(of.id).taken.value().reference},
                              [](auto const&) {});
    world_.run_for(5min);
    EXPECT_EQ(provider_side().kept(to_text(of.id)), of.amount - amount);
  }

  void write(event what) {
    auto const records = std::vector<record>{
        {.at = world_.time.now(), .identity = {}, .result = {}, .events = {std::move(what)}}};
    log_.append(world_.time.now(), 1, encode(records));
  }

  lost_payments search(std::set<payment_id> top_ups = {}) {
    auto only = providers{};
    only[std::to_underlying(GetParam())] = world_.all[std::to_underlying(GetParam())];
    return find_lost_payments(only, {.sales = log_,
                                     .paid_top_ups = std::move(top_ups),
                                     .from = restored_to_,
                                     .until = restored_to_ + 1h,
                                     .now = world_.time.now(),
                                     .timeout = 60s})
        .at(0);
  }

  test::pay_world world_;
  instant const restored_to_ = world_.time.now();
  journal::memory_log log_{std::make_shared<journal::memory_disk>()};
};

INSTANTIATE_TEST_SUITE_P(each,
                         after_a_restore,
                         testing::Values(brand::alipay, brand::wechat_pay, brand::stripe),
                         [](auto const& each) { return std::string{name_of(each.param)}; });

TEST_P(after_a_restore, unknown_payments_and_refunds_are_listed_with_their_bookings) {
  auto const known = pay_three_tickets();
  write(payment_received{.payment = known.id, .pays_for = known.order, .reference = "tx"});
  auto const top_up = pay_three_tickets();
  auto const lost = pay_three_tickets();
  pay_lost_refund(known, kTicket);
  world_.time.advance(72h);
  auto found = search({top_up.id});
  EXPECT_FALSE(found.unread_from) << found.why_unread;
  ASSERT_EQ(found.lines.size(), 2U);
  std::ranges::sort(found.lines, {}, &bill_line::payout);
  EXPECT_EQ(found.lines[0].payment, lost.id);
  EXPECT_EQ(found.lines[0].booking, to_text(reference_of(lost.order)));
  EXPECT_EQ(found.lines[1].amount, kTicket);
  EXPECT_EQ(found.lines[1].booking, to_text(reference_of(known.order)));
}

TEST_P(after_a_restore, a_bill_that_is_not_ready_does_not_pass_for_an_empty_one) {
  pay_three_tickets();
  auto const found = search();
  EXPECT_EQ(found.unread_from.has_value(), GetParam() != brand::stripe);
  EXPECT_EQ(found.lines.empty(), GetParam() != brand::stripe);
}

TEST_P(after_a_restore, a_failing_provider_is_asked_once) {
  world_.time.advance(72h);
  world_.line.tamper = [](outbound::answer& said) { said = {.status = 500}; };
  auto const calls = world_.line.calls;
  EXPECT_EQ(search().unread_from, bill_day_of(GetParam(), restored_to_));
  EXPECT_EQ(world_.line.calls, calls + 1);
}

TEST_P(after_a_restore, a_lost_refund_that_is_requested_again_is_paid_once) {
  auto const paid = pay_three_tickets();
  pay_lost_refund(paid, kTicket);
  world_.till.owe(paid.id, kTicket);
  world_.till.owe(paid.id, kTicket);  // another ticket
  world_.run_for(1h);
  EXPECT_EQ(world_.till.at(paid.id).settled.size(), 2U);
  EXPECT_EQ(provider_side().kept(to_text(paid.id)), kTicket);
}

TEST_P(after_a_restore, a_lost_refund_that_is_requested_again_in_parts_is_left_to_staff) {
  auto const paid = pay_three_tickets();
  pay_lost_refund(paid, kTicket + kTicket);
  world_.till.owe(paid.id, kTicket);
  world_.till.owe(paid.id, kTicket);
  world_.run_for(1h);
  EXPECT_EQ(provider_side().kept(to_text(paid.id)), kTicket);
  EXPECT_EQ(world_.cashier->worries().size(), 2U);
}

}  // namespace
}  // namespace chepiao::payment::restore_tests
