#include <gtest/gtest.h>

#include "test/sales/engine/desk.h"
#include "test/sales/engine/folded.h"

// What somebody waits for beyond the trains that run today, and what a berth costs then.

namespace chepiao::waitlist_wide_tests {
namespace {

using test::desk;
using test::hold_of;
using test::leg_of;
using test::small_world;

constexpr auto kTomorrow = test::kToday + 1;
constexpr auto kBuyer = account_id{1};
constexpr auto kWaiting = account_id{2};
constexpr auto kG1 = service_id{0};
constexpr auto kG3 = service_id{2};

void add_two_lines(small_world& world) {
  world.add({.number = "G1", .stops = {"A", "B", "C"}, .classes = {{"second", 1}}});
  world.add({.number = "G2", .stops = {"A", "C"}, .classes = {{"second", 1}}, .segment_m = 15'000});
  world.limits.unpaid_orders_per_account_max = 100;
}

small_world before_the_change() {
  auto world = small_world{};
  add_two_lines(world);
  world.finish();
  return world;
}

// The same with G3 and a dear G5 from A to C, and G4, which goes elsewhere.
small_world after_the_change() {
  auto world = small_world{};
  add_two_lines(world);
  world.add({.number = "G3",
             .stops = {"A", "C"},
             .classes = {{"second", 2}},
             .departs_s = 10 * 3600,
             .segment_m = 18'000});
  world.add({.number = "G4", .stops = {"B", "C"}, .classes = {{"second", 2}}});
  world.add({.number = "G5", .stops = {"A", "C"}, .classes = {{"second", 2}}, .segment_m = 90'000});
  world.finish();
  return world;
}

join_waitlist request(std::uint64_t n, std::size_t people = 1) {
  auto out = join_waitlist{.order = {0, n},
                           .account = kWaiting,
                           .wishes = {{.departure = {kG1, kTomorrow},
                                       .from = stop_index{0},
                                       .to = stop_index{2},
                                       .place_class = {}}},
                           .passengers = {},
                           .until = {},
                           .added_trains = true};
  for (auto i = std::uint64_t{0}; i < people; ++i) {
    out.passengers.push_back({passenger_id{n + i}, document_hash{n * 1000 + i}, {}});
  }
  return out;
}

void sell_out_and_wait(desk& d, join_waitlist asked) {
  ASSERT_TRUE(d.ask(hold_of(1, {leg_of(kG1, 0, 2, kTomorrow)})));
  ASSERT_TRUE(d.ask(pay_order{{0, 1}, kBuyer, {}}));
  auto const order = asked.order;
  ASSERT_TRUE(d.ask(std::move(asked)));
  ASSERT_TRUE(d.ask(pay_order{order, kWaiting, {}}));
}

// The next start of the program, with another timetable.
void start_again(desk& later, desk const& before) {
  for (auto const& one : before.history) {
    later.machine.apply(one);
  }
  later.clock.set(before.clock.now());
  later.run_timers();
}

TEST(added_trains, are_waited_for_by_who_takes_them) {
  auto const before = before_the_change();
  auto first = desk{before};
  sell_out_and_wait(first, request(100));
  auto const after = after_the_change();
  auto later = desk{after};
  start_again(later, first);
  auto const order = later.machine.find_order({0, 100}, kWaiting);
  ASSERT_TRUE(order);
  // G3 has free seats, nobody held there: the request gets one at once.
  ASSERT_EQ(order->status, order_status::ticketed);
  EXPECT_EQ(order->tickets.front().departure.service, kG3);
  EXPECT_EQ(order->tickets.front().price, minor_units{1'800});
  EXPECT_EQ(order->returned, minor_units{200});
}

TEST(added_trains, come_after_what_was_wished_for_and_cost_no_more) {
  auto const before = before_the_change();
  auto first = desk{before};
  sell_out_and_wait(first, request(100));
  auto const after = after_the_change();
  auto later = desk{after};
  for (auto const& one : first.history) {
    later.machine.apply(one);
  }
  auto const decided =
      later.machine.decide({.identity = {}, .body = widen_waitlist{}}, first.clock.now());
  ASSERT_TRUE(decided && decided->happened);
  auto const* const widened = std::get_if<order_widened>(&decided->happened->events.front());
  ASSERT_NE(widened, nullptr);
  EXPECT_EQ(widened->known, 5U);
  ASSERT_EQ(widened->wishes.size(), 1U);  // G5 is dearer than the deposit, G4 goes elsewhere
  EXPECT_EQ(widened->wishes.front().departure.service, kG3);
  auto const boards = after.schedule.departs_at(after.schedule.services[2], kTomorrow, {});
  EXPECT_EQ(widened->wishes.front().closes_at, boards - seconds{6 * 3600});
}

TEST(added_trains, are_looked_for_once) {
  auto const before = before_the_change();
  auto first = desk{before};
  sell_out_and_wait(first, request(100, 1));
  auto asked = request(200);
  asked.added_trains = false;
  ASSERT_TRUE(first.ask(asked));
  ASSERT_TRUE(first.ask(pay_order{{0, 200}, kWaiting, {}}));
  first.run_timers();
  EXPECT_FALSE(std::holds_alternative<order_widened>(first.history.back().events.front()));
  auto const after = after_the_change();
  auto later = desk{after};
  start_again(later, first);
  auto widened = 0;
  for (auto const& one : later.history) {
    widened += std::holds_alternative<order_widened>(one.events.front()) ? 1 : 0;
  }
  EXPECT_EQ(widened, 1);
  EXPECT_EQ(later.machine.find_order({0, 200}, kWaiting)->status, order_status::paid);
  EXPECT_EQ(test::reloaded(after, later.machine).state_root(), later.machine.state_root());
}

TEST(deposit, is_for_the_dearest_berth_and_the_rest_goes_back) {
  auto world = small_world{};
  world.add({.number = "K1", .stops = {"A", "B"}, .classes = {{"hard_sleeper", 3}}});
  auto& berths = world.schedule.formations.front().classes.front().seats;
  berths[0].position = seat_position::lower_berth;
  berths[1].position = seat_position::middle_berth;
  berths[2].position = seat_position::upper_berth;
  world.finish();
  for (auto const& [berth, amount] : {std::pair{seat_position::lower_berth, 3'000},
                                      {seat_position::middle_berth, 2'800},
                                      {seat_position::upper_berth, 2'500}}) {
    auto row = fare_band{.km_from = 1, .km_to = 100, .parts = {}};
    row.parts.amounts[0] = minor_units{amount};
    world.prices.bands.push_back(
        {.kind = "", .place_class = place_class_id{0}, .berth = berth, .rows = {row}});
  }
  world.prices.build_index();
  world.limits.unpaid_orders_per_account_max = 100;
  auto d = desk{world};
  for (auto n = std::uint64_t{1}; n <= 3; ++n) {
    ASSERT_TRUE(d.ask(hold_of(n, {leg_of(kG1, 0, 1, kTomorrow)})));
    ASSERT_TRUE(d.ask(pay_order{{0, n}, kBuyer, {}}));
  }
  auto asked = request(100);
  asked.wishes.front().to = stop_index{1};
  auto const told = d.ask(asked);
  ASSERT_TRUE(told);
  EXPECT_EQ(told->due, minor_units{3'000});
  ASSERT_TRUE(d.ask(pay_order{{0, 100}, kWaiting, {}}));
  for (auto n = std::uint64_t{1}; n <= 3; ++n) {
    auto const sold = d.machine.find_order({0, n}, kBuyer);
    if (sold->tickets.front().label ==
        world.schedule.formations.front().classes.front().seats[2].label) {
      EXPECT_EQ(sold->tickets.front().price, minor_units{2'500});
      ASSERT_TRUE(d.ask(refund_tickets{{0, n}, kBuyer, {}}));
    }
  }
  auto const granted = d.machine.find_order({0, 100}, kWaiting);
  ASSERT_EQ(granted->status, order_status::ticketed);
  EXPECT_EQ(granted->tickets.front().price, minor_units{2'500});
  EXPECT_EQ(granted->returned, minor_units{500});
}

}  // namespace
}  // namespace chepiao::waitlist_wide_tests
