#include <chrono>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include <gtest/gtest.h>

#include "test/sales/engine/audited.h"
#include "test/sales/engine/desk.h"

namespace chepiao::day_operations_tests {
namespace {

using std::chrono::minutes;
using test::hold_of;
using test::leg_of;
using effects = std::vector<order_affected>;

constexpr auto kFeeder = departure_id{service_id{0}, test::kToday};
constexpr auto kOnward = departure_id{service_id{1}, test::kToday};
constexpr auto kFull = departure_id{service_id{2}, test::kToday};
constexpr auto kLater = departure_id{service_id{3}, test::kToday};

// G1 leaves A at 08:00 and B at 08:32, and reaches C at 09:02. Three trains go on from there to D.
test::small_world junction() {
  auto world = test::small_world{};
  world.add({.number = "G1", .stops = {"A", "B", "C"}, .classes = {{"second", 3}}});
  for (auto const minute : {9 * 60 + 20, 10 * 60, 11 * 60}) {
    world.add({.number = "K" + std::to_string(minute),
               .stops = {"C", "D"},
               .classes = {{"second", 1}},
               .departs_s = minute * 60});
  }
  world.finish();
  return world;
}

class day_operations : public testing::Test {
 protected:
  void TearDown() override { test::expect_clean(d.history); }

  void sell(std::uint64_t n, std::vector<leg_request> legs) {
    ASSERT_TRUE(d.ask(hold_of(n, std::move(legs), 1, account_id{n})).has_value());
    ASSERT_TRUE(d.ask(pay_order{{0, n}, account_id{n}, payment_method::sandbox}).has_value());
  }
  stop_ref stop(departure_id id, std::uint16_t n) const {
    return {world.schedule.find(id.service)->calls[n].at, stop_index{n}};
  }
  effects effects_of(command_body asked) {
    auto const before = d.history.size();
    EXPECT_TRUE(d.ask(std::move(asked)).has_value());
    auto out = effects{};
    for (auto i = before; i < d.history.size(); ++i) {
      for (auto const& each : d.history[i].events) {
        if (auto const* const affected = std::get_if<order_affected>(&each)) {
          out.push_back(*affected);
        }
      }
    }
    return out;
  }
  effects delay(int late, std::uint16_t from = 0, departure_id id = kFeeder) {
    return effects_of(delay_departure{id, {{stop(id, from), minutes{late}}}});
  }
  int free_seats(std::uint16_t from, std::uint16_t to) const {
    return d.seats.find(kFeeder)->free({}, stop_index{from}, stop_index{to}).value();
  }
  ticket_route route(std::uint64_t n, std::size_t ticket = 0) const {
    return d.machine.find_order({0, n}, account_id{n}).value().routes.at(ticket);
  }

  test::small_world const world = junction();
  test::desk d{world};
};

TEST_F(day_operations, write_nothing_when_nothing_changes) {
  auto const all = std::vector<command_body>{
      delay_departure{kFeeder, {{stop(kFeeder, 1), minutes{10}}}},
      set_platform{kFeeder, stop(kFeeder, 0), "7"}, block_seats{kFeeder, {{"01", "01A"}}},
      set_sales_closed{kFeeder, true}};
  delay(0);
  EXPECT_TRUE(d.history.empty());
  for (auto round = 0; round < 2; ++round) {
    for (auto const& each : all) {
      ASSERT_TRUE(d.ask(each).has_value());
    }
    EXPECT_EQ(d.history.size(), all.size());
  }
  EXPECT_EQ(d.seats.find(kFeeder)->status()->delays_s, (std::vector{0, 600, 600}));
}

TEST_F(day_operations, refuse_what_makes_no_sense) {
  auto const code = [&](command_body asked) { return d.ask(std::move(asked)).error().code; };
  EXPECT_EQ(code(delay_departure{kFeeder, {{stop(kOnward, 1), minutes{5}}}}),
            refusal_code::not_served);
  EXPECT_EQ(code(delay_departure{kFeeder, {{stop(kFeeder, 0), minutes{-1}}}}),
            refusal_code::invalid_field);
  EXPECT_EQ(code(set_platform{kFeeder, stop(kFeeder, 0), "7\n"}), refusal_code::invalid_field);
  EXPECT_EQ(code(block_seats{kFeeder, {{"09", ""}}}), refusal_code::unknown_seat);
  EXPECT_EQ(code(block_seats{kFeeder, {{"01", ""}}, stop(kFeeder, 2)}), refusal_code::not_served);
  EXPECT_EQ(code(set_sales_closed{{kFeeder.service, test::kToday + 366}}),
            refusal_code::not_on_sale);
  EXPECT_TRUE(d.history.empty());
}

TEST_F(day_operations, notify_a_delay_again_only_when_it_moves_substantially) {
  sell(1, {leg_of(kFeeder.service, 0, 2)});
  auto notified = std::vector<seconds>{};
  for (auto const late : {4, 6, 3, 12, 0, 20, 21, 50, 60, 59, 61, 0}) {
    for (auto const& each : delay(late)) {
      if (each.notifies) notified.push_back(each.delay);
      EXPECT_EQ(each.fee_free.size(), late == 60 ? 1U : 0U);
    }
  }
  EXPECT_EQ(notified,
            (std::vector<seconds>{minutes{6}, minutes{21}, minutes{50}, minutes{60}, minutes{0}}));
  EXPECT_TRUE(route(1).fee_free);
}

TEST_F(day_operations, notify_a_long_delay_sooner_when_it_shrinks_than_when_it_grows) {
  sell(1, {leg_of(kFeeder.service, 0, 2)});
  delay(120);
  EXPECT_TRUE(delay(145).empty());
  EXPECT_EQ(delay(105).size(), 1U);
}

TEST_F(day_operations, notify_the_end_of_a_delay_to_those_who_bought_during_it) {
  delay(50);
  sell(1, {leg_of(kFeeder.service, 0, 2)});
  auto const on_time = delay(0);
  ASSERT_EQ(on_time.size(), 1U);
  EXPECT_EQ(on_time[0].delay, minutes{0});
  EXPECT_TRUE(delay(2).empty());
}

TEST_F(day_operations, notify_nobody_who_gets_off_earlier_or_has_arrived) {
  sell(1, {leg_of(kFeeder.service, 0, 1)});
  sell(2, {leg_of(kFeeder.service, 1, 2)});
  EXPECT_EQ(delay(10, 2).size(), 1U);
  d.clock.advance(minutes{160});  // 09:06
  auto const late = delay(30, 1);
  ASSERT_EQ(late.size(), 1U);
  EXPECT_EQ(late[0].order, (order_id{0, 2}));
}

TEST_F(day_operations, offer_the_next_train_with_seats_for_a_missed_connection_once) {
  sell(1, {leg_of(kFeeder.service, 0, 2), leg_of(kOnward.service, 0, 1)});
  sell(2, {leg_of(kFull.service, 0, 1)});
  EXPECT_EQ(delay(13).at(0).change, order_change::delayed);  // five minutes are left
  auto const missed = delay(30);
  ASSERT_EQ(missed.size(), 2U);
  EXPECT_EQ(missed[0].change, order_change::connection_missed);
  EXPECT_TRUE(missed[0].notifies && !missed[1].notifies);
  EXPECT_EQ(route(1, 1).alternative.value().departure, kLater);
  EXPECT_TRUE(route(1, 1).fee_free && route(1, 0).fee_free);
  EXPECT_TRUE(delay(31).empty());
}

TEST_F(day_operations, keep_a_connection_only_while_the_onward_train_is_late_too) {
  sell(1, {leg_of(kFeeder.service, 0, 2), leg_of(kOnward.service, 0, 1)});
  delay(30, 0, kOnward);
  EXPECT_EQ(delay(30).at(0).change, order_change::delayed);
  EXPECT_EQ(delay(0, 0, kOnward).at(0).change, order_change::connection_missed);
}

TEST_F(day_operations, notify_a_changed_platform_to_those_who_board_there) {
  sell(1, {leg_of(kFeeder.service, 0, 1)});
  sell(2, {leg_of(kFeeder.service, 1, 2)});
  EXPECT_TRUE(effects_of(set_platform{kFeeder, stop(kFeeder, 1), "2"}).empty());
  auto const moved = effects_of(set_platform{kFeeder, stop(kFeeder, 1), "3"});
  ASSERT_EQ(moved.size(), 1U);
  EXPECT_EQ(moved[0].order, (order_id{0, 2}));
  EXPECT_EQ(route(1).status.arrival_platform, "3");
  EXPECT_EQ(effects_of(set_platform{kFeeder, stop(kFeeder, 1), ""}).size(), 1U);
}

TEST_F(day_operations, notify_a_skipped_stop_to_its_passengers_alone_until_it_is_served_again) {
  sell(1, {leg_of(kFeeder.service, 0, 1)});
  sell(2, {leg_of(kFeeder.service, 0, 2)});
  auto const skipped =
      effects_of(report_running{kFeeder, {{.stop = stop(kFeeder, 1), .is_skipped = true}}});
  ASSERT_EQ(skipped.size(), 1U);
  EXPECT_EQ(skipped[0].change, order_change::not_running);
  EXPECT_FALSE(skipped[0].fee_free.empty());
  auto const from_there = hold_of(3, {leg_of(kFeeder.service, 1, 2)}, 1, account_id{3});
  EXPECT_EQ(d.ask(from_there).error().code, refusal_code::not_served);

  auto const served = effects_of(report_running{kFeeder, {{.stop = stop(kFeeder, 1)}}});
  ASSERT_EQ(served.size(), 1U);
  EXPECT_EQ(served[0].change, order_change::running_again);
  EXPECT_TRUE(d.ask(from_there).has_value());
}

TEST_F(day_operations, keep_the_refund_deadline_of_a_train_that_leaves_early) {
  sell(1, {leg_of(kFeeder.service, 0, 1)});
  EXPECT_TRUE(effects_of(report_running{kFeeder, {{stop(kFeeder, 0), {}, -minutes{4}}}}).empty());
  d.clock.advance(route(1).sold.from.at - minutes{2} - d.clock.now());
  EXPECT_TRUE(d.ask(refund_tickets{{0, 1}, account_id{1}, {}}).has_value());
}

TEST_F(day_operations, notify_the_end_of_early_running_to_those_who_bought_during_it) {
  effects_of(report_running{kFeeder, {{stop(kFeeder, 0), -minutes{30}, -minutes{30}}}});
  sell(1, {leg_of(kFeeder.service, 0, 1)});
  auto const on_time =
      effects_of(report_running{kFeeder, {{stop(kFeeder, 0), minutes{0}, minutes{0}}}});
  ASSERT_EQ(on_time.size(), 1U);
  EXPECT_EQ(on_time[0].delay, minutes{0});
}

TEST_F(day_operations, notify_an_early_departure_again_when_it_is_earlier_or_over) {
  auto const leave = [&](int early) {
    auto const by = -minutes{early};
    return effects_of(report_running{kFeeder, {{stop(kFeeder, 0), by, by}}});
  };
  sell(1, {leg_of(kFeeder.service, 0, 1)});
  sell(2, {leg_of(kFeeder.service, 1, 2)});
  auto const first = leave(5);
  ASSERT_EQ(first.size(), 1U);
  EXPECT_EQ(first[0].delay, -minutes{5});
  EXPECT_TRUE(route(1).fee_free);
  EXPECT_TRUE(leave(9).empty());
  EXPECT_EQ(leave(10).size(), 1U);
  EXPECT_EQ(leave(0).size(), 1U);
}

TEST_F(day_operations, notify_a_connection_that_leaves_too_early) {
  sell(1, {leg_of(kFeeder.service, 0, 2), leg_of(kOnward.service, 0, 1)});
  auto const missed = effects_of(report_running{kOnward, {{stop(kOnward, 0), {}, -minutes{15}}}});
  ASSERT_FALSE(missed.empty());
  EXPECT_EQ(missed[0].change, order_change::connection_missed);
}

TEST_F(day_operations, restore_what_lies_under_a_feed_from_a_snapshot) {
  delay(10);
  effects_of(report_running{
      kFeeder,
      {{stop(kFeeder, 0), {}, -minutes{5}}, {.stop = stop(kFeeder, 1), .is_skipped = true}}});
  effects_of(set_sales_closed{kFeeder, false});
  auto const status = *d.seats.find(kFeeder)->status();
  ASSERT_TRUE(status.by_staff && !status.reopened.empty());
  auto out = byte_writer{};
  d.machine.save(out);
  auto restored = test::desk{world};
  auto in = byte_reader{out.bytes()};
  restored.machine.load(in);
  EXPECT_EQ(*restored.seats.find(kFeeder)->status(), status);
}

TEST_F(day_operations, refund_nobody_who_had_arrived_when_the_train_was_cancelled) {
  sell(1, {leg_of(kFeeder.service, 0, 1)});
  sell(2, {leg_of(kFeeder.service, 0, 2)});
  d.clock.advance(minutes{134});  // 08:40
  auto cancelled = report_running{kFeeder, {}};
  for (auto n = std::uint16_t{0}; n < 3; ++n) {
    cancelled.stops.push_back({.stop = stop(kFeeder, n), .is_skipped = true});
  }
  auto const stranded = effects_of(cancelled);
  ASSERT_EQ(stranded.size(), 1U);
  EXPECT_EQ(stranded[0].order, (order_id{0, 2}));
}

TEST_F(day_operations, neither_take_money_nor_check_in_for_a_stop_that_is_skipped) {
  sell(1, {leg_of(kFeeder.service, 0, 1)});
  ASSERT_TRUE(d.ask(hold_of(2, {leg_of(kFeeder.service, 0, 1)}, 1, account_id{2})).has_value());
  auto const pay = pay_order{{0, 2}, account_id{2}, payment_method::sandbox};
  effects_of(report_running{kFeeder, {{.stop = stop(kFeeder, 1), .is_skipped = true}}});
  EXPECT_EQ(d.ask(pay).error().code, refusal_code::departure_cancelled);
  EXPECT_EQ(d.ask(check_in{.order = {0, 1}}).error().code, refusal_code::departure_cancelled);
  effects_of(set_sales_closed{kFeeder, false});
  EXPECT_TRUE(d.ask(pay).has_value());
}

TEST_F(day_operations, block_only_what_is_free) {
  auto leg = leg_of(kFeeder.service, 0, 1);
  leg.seats = {{"01", "01A"}};
  sell(1, {leg});
  EXPECT_EQ(d.ask(block_seats{kFeeder, {{"01", "01B"}, {"01", "01A"}}}).error().code,
            refusal_code::seat_taken);
  EXPECT_EQ(free_seats(0, 2), 2);
  ASSERT_TRUE(d.ask(block_seats{kFeeder, {{"01", ""}}}).has_value());
  EXPECT_EQ(d.ask(hold_of(2, {leg_of(kFeeder.service, 1, 2)})).error().code,
            refusal_code::sold_out);
  ASSERT_TRUE(d.ask(block_seats{kFeeder, {{"01", ""}}, {}, stop(kFeeder, 1), false}).has_value());
  EXPECT_EQ(free_seats(0, 1), 2);
  EXPECT_EQ(free_seats(1, 2), 0);
}

TEST_F(day_operations, sell_nothing_while_sales_are_closed) {
  auto const hold = hold_of(1, {leg_of(kFeeder.service, 0, 2)});
  ASSERT_TRUE(d.ask(set_sales_closed{kFeeder, true}).has_value());
  EXPECT_EQ(d.ask(hold).error().code, refusal_code::sales_closed);
  ASSERT_TRUE(d.ask(set_sales_closed{kFeeder, false}).has_value());
  EXPECT_TRUE(d.ask(hold).has_value());
}

}  // namespace
}  // namespace chepiao::day_operations_tests
