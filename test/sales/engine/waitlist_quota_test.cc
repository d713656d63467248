#include <gtest/gtest.h>

#include "sales/quota/quota_policies.h"
#include "test/sales/engine/desk.h"

// Waiting for seats of which quotas keep some for others.

namespace chepiao::waitlist_quota_tests {
namespace {

using test::desk;
using test::hold_of;
using test::leg_of;

constexpr auto kTomorrow = test::kToday + 1;
constexpr auto kBuyer = account_id{1};
constexpr auto kWaiting = account_id{2};

// Two of four seats are for who travels all the way, until two hours before.
constexpr auto kPlan = R"(
channels = ["web", "counter"]

[[plan]]
name = "long ways"
version = 1
number = "G1"
[[plan.protect]]
min_segments = 2
seats = 2
release = [{ hours = 2, left_percent = 0 }]
)";

class kept_seats_awaited : public testing::Test {
 protected:
  kept_seats_awaited() {
    g1_ = world_.add({.number = "G1", .stops = {"A", "B", "C"}, .classes = {{"second", 4}}});
    world_.limits.unpaid_orders_per_account_max = 100;
    world_.finish();
    plans_.emplace(quota_book::parse(kPlan, "quotas.toml"), world_.schedule);
    rules_.emplace(world_.rules());
    rules_->quotas = &*plans_;
    desk_.emplace(*rules_);
    leaves_ = world_.schedule.departs_at(world_.schedule.services[0], kTomorrow, stop_index{0});
  }

  result<order_view> buy(std::uint64_t n, std::uint16_t from, std::uint16_t to) {
    auto told = desk_->ask(hold_of(n, {leg_of(g1_, from, to, kTomorrow)}));
    return told ? desk_->ask(pay_order{{0, n}, kBuyer, {}}) : told;
  }
  std::string refusal_of(result<order_view> const& told) {
    return told ? "done" : std::string{row_of(told.error().code).wire_code};
  }
  join_waitlist request(std::uint64_t n, std::uint16_t from, std::uint16_t to) {
    auto out = join_waitlist{.order = {0, n},
                             .account = kWaiting,
                             .wishes = {{.departure = {g1_, kTomorrow},
                                         .from = stop_index{from},
                                         .to = stop_index{to},
                                         .place_class = {}}},
                             .passengers = {{passenger_id{n}, document_hash{n * 1000}, {}}},
                             .until = {}};
    out.until.before = seconds{1200};
    return out;
  }
  void wait(std::uint64_t n, std::uint16_t from, std::uint16_t to) {
    ASSERT_EQ(refusal_of(desk_->ask(request(n, from, to))), "done");
    ASSERT_TRUE(desk_->ask(pay_order{{0, n}, kWaiting, {}}));
  }
  order_status status(std::uint64_t n) {
    return desk_->machine.find_order({0, n}, kWaiting)->status;
  }

  test::small_world world_;
  service_id g1_{};
  std::optional<quota_policies> plans_;
  std::optional<selling_rules> rules_;
  std::optional<desk> desk_;
  instant leaves_{};
};

TEST_F(kept_seats_awaited, are_not_given_to_who_waits_for_a_short_way) {
  ASSERT_TRUE(buy(1, 0, 1));
  ASSERT_TRUE(buy(2, 0, 1));
  EXPECT_EQ(refusal_of(buy(3, 0, 1)), "not_admitted");
  wait(100, 0, 1);
  EXPECT_EQ(status(100), order_status::paid);
  ASSERT_TRUE(desk_->ask(refund_tickets{{0, 1}, kBuyer, {}}));
  EXPECT_EQ(status(100), order_status::ticketed);  // three are free, one more than are kept
}

TEST_F(kept_seats_awaited, are_given_to_who_waits_for_all_the_way) {
  for (auto n = std::uint64_t{1}; n <= 4; ++n) {
    ASSERT_TRUE(buy(n, 0, 2));
  }
  wait(100, 0, 1);
  wait(101, 0, 2);
  ASSERT_TRUE(desk_->ask(refund_tickets{{0, 1}, kBuyer, {}}));
  EXPECT_EQ(status(100), order_status::paid);
  EXPECT_EQ(status(101), order_status::ticketed);
}

TEST_F(kept_seats_awaited, go_to_who_waits_the_moment_they_are_released) {
  ASSERT_TRUE(buy(1, 0, 1));
  ASSERT_TRUE(buy(2, 0, 1));
  wait(100, 0, 1);
  auto const released = leaves_ - std::chrono::hours{2};
  desk_->clock.set(released - milliseconds{1});
  desk_->run_timers();
  auto const due = desk_->machine.next_due();
  ASSERT_TRUE(due);
  EXPECT_EQ(due->at, released);
  EXPECT_EQ(status(100), order_status::paid);
  desk_->clock.set(released);
  EXPECT_TRUE(desk_->machine.has_to_serve(released));  // before any walk-in
  desk_->serve_waitlist_now();
  EXPECT_EQ(status(100), order_status::ticketed);
  EXPECT_EQ(refusal_of(buy(3, 0, 1)), "done");
}

TEST_F(kept_seats_awaited, are_awaited_on_a_train_that_nobody_bought_from) {
  auto few = quota_policies{quota_book::parse(R"(
[[plan]]
name = "nothing short"
version = 1
[[plan.protect]]
min_segments = 2
percent = 100
release = [{ hours = 2, left_percent = 0 }]
)",
                                              "quotas.toml"),
                            world_.schedule};
  rules_->quotas = &few;
  desk_.emplace(*rules_);
  EXPECT_EQ(refusal_of(desk_->ask(request(100, 0, 2))), "seats_available");
  EXPECT_EQ(refusal_of(buy(1, 0, 1)), "not_admitted");
  wait(100, 0, 1);
  EXPECT_EQ(status(100), order_status::paid);
  desk_->clock.set(leaves_ - std::chrono::hours{2});
  desk_->serve_waitlist_now();
  EXPECT_EQ(status(100), order_status::ticketed);
}

TEST_F(kept_seats_awaited, are_looked_at_again_when_the_quotas_are_others) {
  ASSERT_TRUE(buy(1, 0, 1));
  ASSERT_TRUE(buy(2, 0, 1));
  wait(100, 0, 1);
  auto without = quota_policies{quota_book::parse("", "quotas.toml"), world_.schedule};
  rules_->quotas = &without;
  auto revived = engine{*rules_, nullptr};
  for (auto const& one : desk_->history) {
    revived.apply(one);
  }
  EXPECT_FALSE(revived.has_to_serve(desk_->clock.now()));
  revived.look_at_all_who_wait();
  ASSERT_TRUE(revived.has_to_serve(desk_->clock.now()));
  auto const decided =
      revived.decide({.identity = {}, .body = serve_waitlist{}}, desk_->clock.now());
  ASSERT_TRUE(decided && decided->happened);
  EXPECT_TRUE(std::holds_alternative<order_granted>(decided->happened->events.front()));
}

}  // namespace
}  // namespace chepiao::waitlist_quota_tests
