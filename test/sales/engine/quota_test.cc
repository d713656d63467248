#include <gtest/gtest.h>

#include "sales/quota/quota_policies.h"
#include "test/sales/engine/desk.h"

// Who may have the seats that are free.

namespace chepiao::quota_tests {
namespace {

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
[[plan.protect]]
channels = ["counter"]
seats = 1
)";

class quota_sale : public testing::Test {
 protected:
  quota_sale() {
    g1_ = world_.add({.number = "G1", .stops = {"A", "B", "C"}, .classes = {{"second", 4}}});
    g2_ = world_.add({.number = "G2", .stops = {"A", "B", "C"}, .classes = {{"second", 1}}});
    world_.finish();
    world_.limits.unpaid_orders_per_account_max = 100;
    plans_.emplace(quota_book::parse(kPlan, "quotas.toml"), world_.schedule);
    auto rules = world_.rules();
    rules.quotas = &*plans_;
    machine_.emplace(rules, nullptr);
    clock_.set(instant{std::chrono::days{test::kToday.days}} - std::chrono::hours{8});
  }

  std::string hold(service_id train,
                   std::uint16_t from,
                   std::uint16_t to,
                   sales_channel channel = sales_channel::web,
                   std::size_t people = 1) {
    auto asked = test::hold_of(++orders_, {test::leg_of(train, from, to)}, people);
    asked.channel = channel;
    return told({.identity = {}, .body = std::move(asked)});
  }

  std::string told(command const& asked) {
    auto const decided = machine_->decide(asked, clock_.now());
    if (!decided) {
      return std::string{row_of(decided.error().code).wire_code};
    }
    machine_->apply(*decided->happened);
    return "held";
  }

  test::small_world world_;
  service_id g1_{};
  service_id g2_{};
  std::optional<quota_policies> plans_;
  std::optional<engine> machine_;
  test::manual_clock clock_;
  std::uint64_t orders_ = 0;
};

TEST_F(quota_sale, keeps_seats_for_long_ways) {
  EXPECT_EQ(hold(g1_, 0, 1), "held");
  EXPECT_EQ(hold(g1_, 0, 1), "held");
  EXPECT_EQ(hold(g1_, 0, 1), "not_admitted");
  EXPECT_EQ(hold(g1_, 0, 2), "held");
}

TEST_F(quota_sale, keeps_a_seat_for_the_counter) {
  EXPECT_EQ(hold(g1_, 0, 2, sales_channel::web, 3), "held");
  EXPECT_EQ(hold(g1_, 0, 2), "not_admitted");
  EXPECT_EQ(hold(g1_, 0, 2, sales_channel::agency), "not_admitted");
  EXPECT_EQ(hold(g1_, 0, 2, sales_channel::counter), "held");
  EXPECT_EQ(hold(g1_, 0, 2, sales_channel::counter), "sold_out");
}

TEST_F(quota_sale, lets_go_of_them_before_the_departure) {
  EXPECT_EQ(hold(g1_, 0, 1, sales_channel::counter, 2), "held");
  EXPECT_EQ(hold(g1_, 0, 1, sales_channel::counter), "not_admitted");
  clock_.set(instant{std::chrono::days{test::kToday.days}} - std::chrono::hours{2});
  EXPECT_EQ(hold(g1_, 0, 1, sales_channel::counter), "held");
}

TEST_F(quota_sale, names_no_seat_that_is_kept) {
  auto asked = test::hold_of(++orders_, {test::leg_of(g1_, 0, 1)}, 3);
  asked.legs.front().seats = {{"01", "01A"}, {"01", "01B"}, {"01", "01C"}};
  EXPECT_EQ(told({.identity = {}, .body = asked}), "not_admitted");
  asked.passengers.resize(2);
  asked.legs.front().seats.resize(2);
  EXPECT_EQ(told({.identity = {}, .body = asked}), "held");
}

TEST_F(quota_sale, is_first_come_where_no_plan_fits) {
  EXPECT_EQ(hold(g2_, 0, 1), "held");
  EXPECT_EQ(hold(g2_, 0, 1), "sold_out");
}

}  // namespace
}  // namespace chepiao::quota_tests
