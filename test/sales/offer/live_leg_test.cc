#include <array>
#include <chrono>

#include "test/sales/offer/offer_fixture.h"

namespace chepiao::live_leg_tests {
namespace {

using namespace std::chrono_literals;
using test::kToday;

using live_legs = test::offer_fixture;

TEST_F(live_legs, are_on_sale_until_they_leave) {
  auto const ride = leg(0, 0, 2, kToday);
  clock.set(ride.scheduled.departs - 1ms);
  EXPECT_EQ(told(check_on_sale(at(), ride)), "ok");
  clock.advance(1ms);
  EXPECT_EQ(told(check_on_sale(at(), ride, {1})), "departed legs[1].departure_id");
  auto crew = at(sales_channel::counter);
  crew.cut_off = -1min;
  EXPECT_EQ(told(check_sale_period(crew, ride)), "ok");
}

TEST_F(live_legs, leave_the_web_at_its_cut_off_and_stay_at_the_counter) {
  rules.limits.web_cut_off = 15min;
  auto const ride = leg(0, 0, 2, kToday);
  clock.set(ride.departs() - 15min - 1ms);
  EXPECT_EQ(told(check_on_sale(at(), ride)), "ok");
  clock.advance(1ms);
  EXPECT_EQ(told(check_on_sale(at(), ride)), "sales_closed departure_id");
  EXPECT_EQ(told(check_on_sale(at(sales_channel::counter), ride)), "ok");
  EXPECT_EQ(told(check_on_sale(at(sales_channel::agency), ride)), "ok");
}

TEST_F(live_legs, are_held_until_the_first_of_their_sales_ends) {
  rules.limits.web_cut_off = 15min;
  auto const legs = std::array{leg(1, 0, 2, kToday), leg(0, 0, 2, kToday)};
  auto const departs = legs.back().departs();
  clock.set(departs - 18min);
  EXPECT_EQ(hold_deadline(at(), legs), departs - 15min);
  EXPECT_EQ(hold_deadline(at(sales_channel::counter), legs), departs - 8min);
}

TEST_F(live_legs, take_their_holds_along_when_they_move_forward) {
  rules.limits.web_cut_off = 15min;
  auto const was = leg(0, 0, 2, kToday).departs();
  auto const moved = [&](instant deadline, seconds by) {
    return moved_hold_deadline(rules.limits, deadline, was, was + by);
  };
  EXPECT_EQ(moved(was - 20min, -10min), was - 25min);
  EXPECT_EQ(moved(was - 30min, -10min), was - 30min);
  EXPECT_EQ(moved(was - 15min, 10min), was - 15min);
  EXPECT_EQ(moved(was, -2min), was - 2min) << "a clerk's";
  EXPECT_EQ(moved(was + 8min, -2min), was + 6min) << "a driver's";
}

TEST_F(live_legs, leave_at_the_time_that_is_expected_at_their_own_stop) {
  auto const status = departure_status{.delays_s = {0, 1'800, 1'800}, .platforms = {}};
  auto const late = leg(0, 1, 2, kToday, {.status = &status});
  EXPECT_EQ(late.departs(), late.scheduled.departs + 30min);
  EXPECT_EQ(leg(0, 0, 2, kToday, {.status = &status}).delay, 0s);
  clock.set(late.scheduled.departs + 29min);
  EXPECT_EQ(told(check_on_sale(at(), late)), "ok");
  clock.advance(1min);
  EXPECT_TRUE(late.has_left(clock.now()));
}

TEST_F(live_legs, of_yesterday_are_on_sale_only_while_they_are_still_to_come) {
  auto const status = departure_status{.delays_s = {43'200, 43'200, 43'200}, .platforms = {}};
  EXPECT_EQ(told(check_on_sale(at(), leg(1, 0, 2, kToday + -1))), "past_date departure_id");
  EXPECT_EQ(told(check_on_sale(at(), leg(1, 0, 2, kToday + -1, {.status = &status}))), "ok");
}

TEST_F(live_legs, are_not_sold_before_the_presale) {
  auto const last_day = kToday + (rules.limits.presale_days - 1);
  clock.advance(17h);
  EXPECT_EQ(told(check_on_sale(at(), leg(0, 0, 2, last_day))), "ok");
  EXPECT_EQ(told(check_on_sale(at(), leg(0, 0, 2, last_day + 1))), "not_on_sale departure_id");
}

TEST_F(live_legs, are_not_sold_beyond_what_is_run) {
  auto const on_run_to = [&](std::uint16_t last, std::uint16_t to) {
    auto const runs = stretch{stop_index{0}, stop_index{last}};
    return told(check_runs(leg(0, 0, to, kToday, {.runs = runs})));
  };
  EXPECT_EQ(on_run_to(1, 1), "ok");
  EXPECT_EQ(on_run_to(1, 2), "not_served from");
  EXPECT_EQ(on_run_to(0, 1), "departure_cancelled departure_id");
}

TEST_F(live_legs, are_not_sold_at_a_skipped_stop_or_after_sales_are_closed) {
  auto status = departure_status{};
  auto const runs = [&](std::uint16_t from, std::uint16_t to) {
    return told(check_runs(leg(0, from, to, kToday, {.status = &status})));
  };
  status.skipped = {stop_index{1}};
  EXPECT_EQ(runs(0, 2), "ok");
  EXPECT_EQ(runs(0, 1), "not_served to");
  EXPECT_EQ(runs(1, 2), "not_served from");
  status.sales_closed = true;
  EXPECT_EQ(runs(0, 2), "sales_closed departure_id");
}

}  // namespace
}  // namespace chepiao::live_leg_tests
