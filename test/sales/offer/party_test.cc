#include "sales/offer/party.h"

#include <chrono>
#include <vector>

#include "test/sales/offer/offer_fixture.h"

namespace chepiao::party_tests {
namespace {

using namespace std::chrono_literals;

using parties = test::offer_fixture;

passenger_ref child(bool on_lap = false) {
  return {.type = passenger_type::child, .on_lap = on_lap};
}

TEST_F(parties, have_between_one_and_the_most_passengers) {
  EXPECT_EQ(told(check_party_size(rules.limits, 0)), "invalid_field passengers");
  EXPECT_EQ(told(check_party_size(rules.limits, 5)), "ok");
  EXPECT_EQ(told(check_party_size(rules.limits, 6)), "too_many_passengers passengers");
}

TEST_F(parties, have_one_lap_for_each_adult) {
  auto family = std::vector{child(true), passenger_ref{}, child(true)};
  ASSERT_EQ(told(assign_laps(family)), "ok");
  EXPECT_TRUE(family[0].on_lap);
  EXPECT_FALSE(family[2].on_lap);
  EXPECT_EQ(seats_needed(family), 2U);
  family[1].on_lap = true;
  EXPECT_EQ(told(assign_laps(family)), "invalid_field passengers[1].on_lap");
}

TEST_F(parties, of_children_lack_a_companion) {
  EXPECT_TRUE(lacks_companion(rules, std::vector{child(), child()}));
  EXPECT_FALSE(lacks_companion(rules, std::vector{child(), passenger_ref{}}));
}

TEST_F(parties, have_types_that_fit_their_ages) {
  auto const fits = [&](char const* type, bool on_lap, int age) {
    return told(check_age(world.prices, rules.limits, type, on_lap, age));
  };
  EXPECT_EQ(fits("senior", false, 65), "ok");
  EXPECT_EQ(fits("senior", false, 64), "age_does_not_fit type");
  EXPECT_EQ(fits("child", false, rules.limits.child_age_limit - 1), "ok");
  EXPECT_EQ(fits("child", false, rules.limits.child_age_limit), "age_does_not_fit type");
  EXPECT_EQ(fits("child", true, rules.limits.lap_age_limit - 1), "ok");
  EXPECT_EQ(fits("child", true, rules.limits.lap_age_limit), "age_does_not_fit on_lap");
}

TEST_F(parties, get_the_cheapest_type_that_goes_by_age) {
  EXPECT_EQ(type_for_age(world.prices, rules.limits, 8), "child");
  EXPECT_EQ(type_for_age(world.prices, rules.limits, 40), "adult");
  EXPECT_EQ(type_for_age(world.prices, rules.limits, 70), "senior");
}

TEST_F(parties, are_told_whose_extras_cannot_be_sold) {
  auto const with = [&](std::vector<extra_request> extras,
                        sales_channel channel = sales_channel::web) {
    auto const members = std::vector<passenger_ref>{{}, {.extras = std::move(extras)}};
    return told(check_party_extras(world.products, channel, members));
  };
  EXPECT_EQ(with({{"bag", 2}, {"bike"}}), "ok");
  EXPECT_EQ(with({{"bag", 2}, {"bag"}}), "too_many_extras passengers[1].extras");
  EXPECT_EQ(with({{"saver"}}), "unknown_product passengers[1].extras");
  EXPECT_EQ(with({{"parcel"}}), "product_not_offered passengers[1].extras");
  EXPECT_EQ(with({{"parcel"}}, sales_channel::counter), "ok");
}

TEST_F(parties, may_use_a_code_while_it_is_open) {
  auto code = promo_code_view{};
  code.definition = {
      .code = "TEN",
      .terms = {.percent_off = 10, .money = {}, .valid_until = clock.now() + 1h, .max_uses = 1},
      .enabled = true};
  EXPECT_EQ(told(check_promo_open(at(), code)), "ok");
  code.uses = 1;
  EXPECT_EQ(told(check_promo_open(at(), code)), "promo_code_used_up promo_code");
  clock.advance(1h);
  EXPECT_EQ(told(check_promo_open(at(), code)), "promo_code_not_valid_now promo_code");
}

}  // namespace
}  // namespace chepiao::party_tests
