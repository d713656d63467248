#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "sales/read_model/order_store.h"
#include "test/sales/engine/audited.h"
#include "test/sales/engine/desk.h"
#include "test/sales/engine/folded.h"
#include "test/support/temporary_folder.h"

// A departure is run with other coaches than it was sold with.

namespace chepiao::restock_tests {
namespace {

using test::desk;
using test::hold_of;
using test::kToday;
using test::leg_of;
using test::small_world;

constexpr auto kTrain = service_id{0};
constexpr auto kDeparture = departure_id{kTrain, kToday};
constexpr auto kSecond = place_class_id{0};
constexpr auto kFirst = place_class_id{1};

// G1 has two rows of five and two first-class seats. "short" has one row, "long" three and more of
// first class; both run elsewhere. G2 goes the same way.
small_world trains_of_three_lengths() {
  auto world = small_world{};
  world.add({.number = "G1", .stops = {"A", "B", "C"}, .classes = {{"second", 10}, {"first", 2}}});
  world.add({.number = "G2",
             .stops = {"A", "B", "C"},
             .classes = {{"second", 2}, {"first", 2}},
             .departs_s = 9 * 3600});
  world.add({.number = "short", .stops = {"X", "Y"}, .classes = {{"second", 5}}});
  world.add({.number = "long", .stops = {"X", "Y"}, .classes = {{"second", 15}, {"first", 4}}});
  world.limits.unpaid_orders_per_account_max = 1'000;
  world.limits.open_orders_per_account_max = 10'000;
  world.finish();
  return world;
}

class restocked_departure : public testing::Test {
 protected:
  void sell(std::uint64_t n, leg_request leg, std::size_t people = 1) {
    auto const account = account_id{n};
    ASSERT_TRUE(d.ask(hold_of(n, {std::move(leg)}, people, account)).has_value());
    ASSERT_TRUE(d.ask(pay_order{{0, n}, account, payment_method::sandbox}).has_value());
    d.clock.advance(seconds{1});
  }
  leg_request seat(char const* label) {
    auto leg = leg_of(kTrain, 0, 2);
    leg.seats = {{"01", label}};
    return leg;
  }
  order_view order(std::uint64_t n) { return d.machine.find_order({0, n}, account_id{n}).value(); }
  std::string seat_of(std::uint64_t n, std::size_t ticket = 0) {
    auto const t = order(n).tickets.at(ticket);
    return t.coach + "/" + t.label;
  }
  void run_with(std::string const& formation, std::vector<departure_id> instead = {}) {
    ASSERT_TRUE(d.ask(restock_departure{kDeparture, formation, std::move(instead)}).has_value());
    d.run_timers();
  }
  void expect_sound() {
    test::expect_clean(d.history);
    EXPECT_EQ(test::folded(world, d.history).state_root(), d.machine.state_root());
    EXPECT_EQ(test::reloaded(world, d.machine).state_root(), d.machine.state_root());
  }
  std::uint16_t free(place_class_id place_class) {
    return d.seats.find(kDeparture)->free(place_class, stop_index{0}, stop_index{2}).value_or(0);
  }

  small_world world = trains_of_three_lengths();
  desk d{world};
};

TEST_F(restocked_departure, leaves_everybody_in_the_seat_whose_name_is_there) {
  sell(1, seat("01B"));
  sell(2, seat("02C"));
  run_with("long");
  EXPECT_EQ(seat_of(1), "01/01B");
  EXPECT_EQ(seat_of(2), "01/02C");
  EXPECT_EQ(free(kSecond), 13);
  EXPECT_EQ(free(kFirst), 4);
  expect_sound();
}

TEST(renamed_coach, keeps_its_passengers_in_their_seats_without_a_notice) {
  for (auto const& [name, coaches] : {std::pair{"1", 2}, std::pair{"Bus", 1}}) {
    auto world = small_world{};
    for (auto const* const number : {"G1", "other"}) {
      world.add({.number = number, .stops = {"A", "B"}, .classes = {{"second", 10}}});
    }
    auto& other = world.schedule.formations.back().coaches;
    other.front().number = name;
    if (coaches == 2) other.push_back({.number = "2", .type_name = "T"});
    world.finish();
    auto d = desk{world};
    auto leg = leg_of(kTrain, 0, 1);
    leg.seats = {{"01", "02C"}};
    ASSERT_TRUE(d.ask(hold_of(1, {leg}, 1, account_id{1})).has_value());
    ASSERT_TRUE(d.ask(restock_departure{kDeparture, "other", {}}).has_value());
    auto const place = std::get<departure_restocked>(d.history.back().events.back()).places.at(0);
    EXPECT_EQ(place.coach, name);
    EXPECT_EQ(place.label, "02C");
    EXPECT_FALSE(place.is_reseated());
    test::expect_clean(d.history);
  }
}

TEST_F(restocked_departure, seats_others_anew_without_taking_a_seat_from_anybody) {
  sell(1, seat("02A"));
  sell(2, seat("01A"));
  run_with("short");
  EXPECT_EQ(seat_of(2), "01/01A");
  EXPECT_TRUE(seat_of(1).starts_with("01/01")) << seat_of(1);
  EXPECT_NE(seat_of(1), "01/01A");
  EXPECT_EQ(order(1).status, order_status::ticketed);
  expect_sound();
}

TEST_F(restocked_departure, keeps_parties_together_or_moves_all_of_them) {
  sell(1, seat("01A"));
  sell(2, seat("01B"));
  auto const party = hold_of(3, {}, 4, account_id{3}).passengers;
  auto held = hold_of(3, {leg_of(kTrain, 0, 2)}, 4, account_id{3});
  held.legs.front().seats = {{"01", "02A"}, {"01", "02B"}, {"01", "02C"}, {"01", "02D"}};
  ASSERT_TRUE(d.ask(held).has_value());
  ASSERT_TRUE(d.ask(pay_order{{0, 3}, account_id{3}, payment_method::sandbox}).has_value());
  run_with("short", {{service_id{1}, kToday}});  // three seats are left, and two on G2
  EXPECT_EQ(order(3).status, order_status::refunded);
  EXPECT_EQ(order(3).returned, order(3).total);
  EXPECT_EQ(order(1).status, order_status::ticketed);
  expect_sound();
}

TEST_F(restocked_departure, moves_who_has_no_class_any_more) {
  auto leg = leg_of(kTrain, 0, 2, kToday, kFirst);
  sell(1, leg);
  run_with("short", {{service_id{1}, kToday}});
  EXPECT_EQ(order(1).status, order_status::changed);
  EXPECT_EQ(d.seats.find({service_id{1}, kToday})->free(kFirst, stop_index{0}, stop_index{2}), 1);
  EXPECT_EQ(d.ask(hold_of(9, {leg})).error().code, refusal_code::unknown_class);
  expect_sound();
}

TEST_F(restocked_departure, ends_holds_that_have_no_seat_any_more) {
  for (auto n = std::uint64_t{1}; n <= 10; ++n) {
    ASSERT_TRUE(d.ask(hold_of(n, {leg_of(kTrain, 0, 2)}, 1, account_id{n})).has_value());
    d.clock.advance(seconds{1});
  }
  run_with("short");
  auto ended = 0;
  for (auto n = std::uint64_t{1}; n <= 10; ++n) {
    ended += order(n).status == order_status::cancelled ? 1 : 0;
  }
  EXPECT_EQ(ended, 5);
  EXPECT_EQ(free(kSecond), 0);
  expect_sound();
}

// The grown-up changes seats at B, and the second one is gone with its row.
TEST_F(restocked_departure, takes_no_child_on_without_who_brings_it) {
  auto n = std::uint64_t{10};
  for (auto const* label : {"01A", "01B", "01C", "01D", "02B", "02C", "02D", "02F"}) {
    sell(n++, seat(label));
  }
  auto only_to_b = leg_of(kTrain, 0, 1);
  only_to_b.seats = {{"01", "02A"}};
  sell(n++, only_to_b);
  auto only_from_b = leg_of(kTrain, 1, 2);
  only_from_b.seats = {{"01", "01F"}};
  sell(n++, only_from_b);
  auto leg = leg_of(kTrain, 0, 2);
  leg.relay_parts_max = 2;
  auto family = hold_of(3, {leg}, 2, account_id{3});
  family.passengers[1].type = passenger_type::child;
  family.passengers[1].on_lap = true;
  ASSERT_TRUE(d.ask(family).has_value());
  ASSERT_TRUE(d.ask(pay_order{{0, 3}, account_id{3}, payment_method::sandbox}).has_value());
  ASSERT_EQ(order(3).tickets.size(), 3U);
  run_with("short");
  EXPECT_EQ(order(3).status, order_status::refunded);
  EXPECT_EQ(order(3).returned, order(3).total);
  expect_sound();
}

TEST_F(restocked_departure, keeps_the_level_of_a_berth) {
  for (auto& coaches : world.schedule.formations) {
    for (auto& of : coaches.classes) {
      for (auto& s : of.seats) {
        s.position = s.column < 2 ? seat_position::upper_berth : seat_position::lower_berth;
      }
    }
  }
  auto sleeper = desk{world};
  auto lower = hold_of(1, {seat("02F")}, 1, account_id{1});
  ASSERT_TRUE(sleeper.ask(lower).has_value());
  ASSERT_TRUE(sleeper.ask(restock_departure{kDeparture, "short", {}}).has_value());
  auto const now = sleeper.machine.find_order({0, 1}, account_id{1}).value().tickets.front();
  EXPECT_TRUE(now.label == "01C" || now.label == "01D" || now.label == "01F") << now.label;
}

TEST_F(restocked_departure, stays_as_it_is_once_it_has_arrived) {
  auto const& run = world.service_called("G1");
  d.clock.set(world.schedule.arrives_at(run, kToday, static_cast<stop_index>(run.segments())));
  EXPECT_EQ(d.ask(restock_departure{kDeparture, "long", {}}).error().code, refusal_code::departed);
}

TEST_F(restocked_departure, sells_the_seats_that_it_has_now) {
  sell(1, seat("01A"));
  run_with("long");
  sell(2, seat("03F"));
  EXPECT_EQ(seat_of(2), "01/03F");
  run_with("G1");
  EXPECT_NE(seat_of(2), "01/03F");
  EXPECT_EQ(d.ask(hold_of(3, {seat("03F")})).error().code, refusal_code::unknown_seat);
  expect_sound();
}

TEST_F(restocked_departure, gives_new_seats_to_who_waits_first) {
  for (auto n = std::uint64_t{1}; n <= 10; ++n) {
    sell(n, leg_of(kTrain, 0, 2));
  }
  auto waits =
      join_waitlist{.order = {0, 50}, .account = account_id{50}, .wishes = {}, .passengers = {}};
  waits.wishes = {{.departure = kDeparture, .from = stop_index{0}, .to = stop_index{2}}};
  waits.passengers = {{passenger_id{5000}, document_hash{5000}, {}}};
  waits.until.before = seconds{1200};
  ASSERT_TRUE(d.ask(waits).has_value());
  ASSERT_TRUE(d.ask(pay_order{{0, 50}, account_id{50}, payment_method::sandbox}).has_value());
  run_with("long");
  EXPECT_EQ(order(50).status, order_status::ticketed);
  expect_sound();
}

TEST_F(restocked_departure, refuses_coaches_that_are_none_or_the_same) {
  EXPECT_EQ(d.ask(restock_departure{kDeparture, "TGV", {}}).error().code,
            refusal_code::unknown_formation);
  EXPECT_EQ(d.ask(restock_departure{kDeparture, "G1", {}}).error().code,
            refusal_code::same_formation);
  run_with("long");
  EXPECT_EQ(d.ask(restock_departure{kDeparture, "long", {}}).error().code,
            refusal_code::same_formation);
  EXPECT_EQ(d.ask(restock_departure{{kTrain, kToday + -1}, "long", {}}).error().code,
            refusal_code::departed);
}

TEST_F(restocked_departure, tells_each_order_once_and_shows_the_new_seats) {
  sell(1, seat("02A"), 1);
  sell(2, seat("01C"), 1);
  run_with("short");
  auto const folder = test::temporary_folder{};
  auto store = order_store{folder.path()};
  auto const all = order_store::batch{
      .seq = 1, .records = std::make_shared<std::vector<record> const>(d.history)};
  store.apply(std::span{&all, 1});
  auto const told = store.notices_of(account_id{1}, 1'000, 10);
  ASSERT_EQ(told.size(), 1U);
  EXPECT_EQ(told.front().kind, notice_kind::reseated);
  EXPECT_TRUE(store.notices_of(account_id{2}, 1'000, 10).empty());
  EXPECT_EQ(store.find({0, 1})->tickets, order(1).tickets);
}

}  // namespace
}  // namespace chepiao::restock_tests
