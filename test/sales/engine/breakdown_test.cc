#include <chrono>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "test/sales/engine/travel_day.h"

namespace chepiao::breakdown_tests {
namespace {

using legs = std::vector<std::string>;
using test::hold_of;

class breakdown : public test::travel_day_test {
 protected:
  using travel_day_test::travel_day_test;

  void end_at_b(std::vector<departure_id> others = {}) {
    operate(shorten_departure{kFirst, stop_index{0}, stop_index{1}, std::move(others)});
  }
  std::string small_vehicle() const {
    return world.schedule.formation_of(world.schedule.services[1]).name;
  }
  int free_seats(departure_id on = kFirst) const {
    return sales.seats.find(on)->free({}, stop_index{0}, stop_index{2}).value();
  }
};

TEST_F(breakdown, a_journey_has_progress) {
  sell(1, {leg(0, 0, 1), leg(1, 1, 2)});
  EXPECT_EQ(progress(1), journey_progress::not_begun);
  wait_until(7, 55);
  board({id(1), 0});
  EXPECT_EQ(progress(1), journey_progress::aboard);
  wait_until(8, 30);
  EXPECT_EQ(progress(1), journey_progress::set_down);
  wait_until(9, 32);
  EXPECT_EQ(progress(1), journey_progress::aboard);
  wait_until(10, 2);
  EXPECT_EQ(progress(1), journey_progress::arrived);
}

TEST_F(breakdown, a_passenger_who_is_set_down_goes_on_from_there_without_paying) {
  auto const seat = sell(1, {leg(0, 0, 2, "saver")}).tickets[0].label;
  wait_until(8, 10);
  board({id(1), 0});
  end_at_b();
  restart();
  EXPECT_EQ(legs_of(1), (legs{"G1 A-B", "G1 B-C!"}));
  EXPECT_EQ(returned(1), 0);
  auto const list =
      sales.machine.find_departure(kFirst, engine::detail::with_boarding).value().boarding;
  ASSERT_EQ(list.size(), 1U);
  EXPECT_TRUE(list[0].checked_in);
  EXPECT_EQ(list[0].label, seat);
  auto const remedies = journey(1).remedies.value();
  EXPECT_EQ(remedies.first_open_leg, 1U);
  EXPECT_EQ(remedies.refund.value().amount, minor_units{500});

  EXPECT_EQ(cost_of(reroute(1, 2, leg(3, 1, 2))), 0);
  EXPECT_EQ(legs_of(1), (legs{"G1 A-B", "G5 B-C"}));
}

TEST_F(breakdown, the_rest_is_refunded_at_the_closing_if_nobody_chooses) {
  sell(1, {leg(0, 0, 2)}, 2);
  sell(2, {leg(0, 0, 2)});
  wait_until(8, 10);
  end_at_b();
  wait_until(24 + 9, 1);
  EXPECT_EQ(returned(1), 0);
  auto const before = sales.history.size();
  wait_until(24 + 9, 3);
  auto back = minor_units{};
  for (auto i = before; i < sales.history.size(); ++i) {
    for (auto const& each : sales.history[i].events) {
      if (auto const* const refund = std::get_if<tickets_refunded>(&each)) back += refund->amount;
    }
  }
  EXPECT_EQ(back, minor_units{3000});
}

TEST_F(breakdown, passengers_board_the_replacement_where_they_are_with_their_old_barcode) {
  sell(1, {leg(0, 0, 2)}, 2);
  wait_until(8, 40);
  board({id(1), 1});
  end_at_b({kSmall});
  EXPECT_EQ(legs_of(1), (legs{"G1 A-B", "G3 B-C"}));
  auto const list =
      sales.machine.find_departure(kSmall, engine::detail::with_boarding).value().boarding;
  ASSERT_EQ(list.size(), 2U);
  for (auto const& each : list) {
    EXPECT_EQ(each.from, stop_index{1});
    EXPECT_FALSE(each.checked_in);
    ASSERT_EQ(each.moved_from.size(), 1U);
    EXPECT_EQ(sales.machine.find_moved_ticket(each.moved_from[0], kSmall), each.ticket);
  }
  EXPECT_NE(list[0].moved_from, list[1].moved_from);
  auto const unused = sales.machine.find_moved_ticket({id(1), 1}, std::nullopt);
  EXPECT_EQ(unused, sales.machine.find_moved_ticket({id(1), 1}, kSmall));
}

TEST_F(breakdown, a_barcode_follows_two_moves_but_not_a_change_by_the_buyer) {
  sell(1, {leg(0, 0, 2)});
  sell(2, {leg(0, 0, 2)});
  cost_of(change(2, 3, leg(3, 0, 2)));
  operate(cancel_departure{kFirst, {kSmall}});
  operate(cancel_departure{kSmall, {kNoon}});
  EXPECT_EQ(sales.machine.find_moved_ticket({id(1), 0}, kNoon), journey(1).legs[0].tickets[0]);
  EXPECT_EQ(sales.machine.find_moved_ticket({id(2), 0}, kNoon), (ticket_id{id(2), 0}));
}

TEST_F(breakdown, a_cancellation_on_the_way_leaves_finished_rides_alone) {
  sell(1, {leg(0, 0, 1)});
  sell(2, {leg(0, 1, 2)});
  wait_until(8, 50);
  operate(cancel_departure{kFirst, {}});
  EXPECT_EQ(legs_of(1), legs{"G1 A-B"});
  EXPECT_EQ(returned(1), 0);
  EXPECT_EQ(returned(2), 1000);
  wait_until(10, 0);
  EXPECT_EQ(ask(cancel_departure{kFirst, {}}), "already_cancelled");

  operate(cancel_departure{.departure = kFirst, .replacements = {}, .at = stop(0)});
  EXPECT_EQ(returned(1), 1000);
}

TEST_F(breakdown, a_run_whose_time_is_over_is_cancelled_only_if_nobody_boarded) {
  sell(1, {leg(0, 0, 2)});
  wait_until(10, 0);
  board({id(1), 0});
  EXPECT_EQ(ask(cancel_departure{kFirst, {}}), "departed");
  ASSERT_EQ(ask(undo_check_in{id(1), 0}), "ok");
  operate(cancel_departure{kFirst, {}});
  EXPECT_EQ(returned(1), 2000);
}

TEST_F(breakdown, a_vehicle_is_where_the_dispatcher_says_despite_its_delay) {
  sell(1, {leg(0, 0, 2)});
  auto const at_b = cancel_departure{.departure = kFirst, .replacements = {kSmall}, .at = stop(1)};
  wait_until(7, 59);
  EXPECT_EQ(ask(at_b), "stop_not_reached");
  wait_until(9, 30);
  delay(180);
  operate(at_b);
  EXPECT_EQ(legs_of(1), (legs{"G1 A-B", "G3 B-C"}));
  EXPECT_EQ(progress(1), journey_progress::set_down);
}

TEST_F(breakdown, nobody_is_moved_to_a_departure_that_leaves_before_they_arrive) {
  sell(1, {leg(0, 0, 2)});
  wait_until(8, 10);
  delay(90, 1);
  end_at_b({kSmall, kNoon});
  EXPECT_EQ(legs_of(1), (legs{"G1 A-B", "G5 B-C"}));
}

TEST_F(breakdown, those_left_to_choose_are_moved_when_seats_are_found_later) {
  sell(1, {leg(0, 0, 2)}, 3);
  sell(2, {leg(0, 0, 2)}, 2);
  wait_until(8, 40);
  end_at_b();
  end_at_b({kSmall});
  EXPECT_EQ(legs_of(1), (legs{"G1 A-B", "G3 B-C"}));
  EXPECT_EQ(legs_of(2), (legs{"G1 A-B", "G1 B-C!"}));
  operate(cancel_departure{kFirst, {kNoon}});
  EXPECT_EQ(legs_of(2), (legs{"G1 A-B", "G5 B-C"}));
  EXPECT_EQ(returned(1) + returned(2), 0);
  EXPECT_EQ(ask(cancel_departure{kFirst, {kNoon}}), "already_cancelled");
}

TEST_F(breakdown, a_smaller_vehicle_takes_over_on_the_way) {
  sell(1, {leg(0, 0, 1)}, 6);
  sell(2, {leg(0, 0, 2)}, 4);
  sell(3, {leg(0, 0, 2)});
  wait_until(8, 40);
  auto const leaves = sales.clock.now() + std::chrono::minutes{12};
  operate(restock_departure{kFirst, small_vehicle(), {}, true, stop(1), leaves});
  restart();
  EXPECT_EQ(legs_of(1), legs{"G1 A-B"});
  EXPECT_FALSE(journey(1).remedies);
  EXPECT_EQ(journey(1).legs[0].route.status.arrival_delay, seconds{0});
  EXPECT_EQ(legs_of(2), legs{"G1 A-C"});
  EXPECT_EQ(journey(2).legs[0].route.status.arrival_delay, std::chrono::minutes{20});
  EXPECT_EQ(legs_of(3), (legs{"G1 A-B", "G1 B-C!"}));
  EXPECT_EQ(cost_of(reroute(3, 4, leg(3, 1, 2))), 0);
  EXPECT_EQ(returned(1) + returned(2) + returned(3), 0);
}

TEST_F(breakdown, no_vehicle_takes_over_before_the_end_of_a_ride_that_has_given_up_its_seats) {
  sell(1, {leg(0, 0, 1)}, 6);
  wait_until(8, 40);
  auto const leaves = sales.clock.now() + std::chrono::minutes{45};
  operate(restock_departure{kFirst, small_vehicle(), {}, true, stop(1), leaves});
  EXPECT_EQ(ask(restock_departure{kFirst, small_vehicle(), {}, true, stop(0), leaves}), "departed");
  EXPECT_EQ(ask(hold_of(2, {leg(0, 0, 1)}, 1, kBuyer)), "departed");
}

TEST_F(breakdown, too_small_a_vehicle_takes_those_on_board_whatever_their_seats) {
  sell(1, {leg(0, 1, 2)});
  sell(2, {leg(0, 0, 2)});
  sell(3, {leg(0, 0, 2)}, 3);
  sell(4, {leg(0, 0, 2)}, 3);
  wait_until(7, 55);
  board({id(4), 0});
  wait_until(8, 31);
  operate(restock_departure{kFirst, small_vehicle(), {}, true, stop(1)});
  EXPECT_EQ(legs_of(4), legs{"G1 A-C"});
  EXPECT_EQ(legs_of(2), legs{"G1 A-C"});
  EXPECT_EQ(legs_of(3), (legs{"G1 A-B", "G1 B-C!"}));
  EXPECT_EQ(legs_of(1), legs{"G1 B-C!"});
}

TEST_F(breakdown, too_small_a_relief_takes_those_who_have_checked_in) {
  sell(1, {leg(0, 0, 2)}, 3);
  sell(2, {leg(0, 0, 2)}, 3);
  wait_until(7, 55);
  board({id(2), 0});
  wait_until(8, 40);
  end_at_b({kSmall});
  EXPECT_EQ(journey(2).legs.back().departure, kSmall);
  EXPECT_EQ(legs_of(1), (legs{"G1 A-B", "G1 B-C!"}));
}

TEST_F(breakdown, seats_that_are_found_later_go_to_those_who_had_checked_in) {
  sell(1, {leg(0, 1, 2)}, 3);
  sell(2, {leg(0, 0, 2)}, 3);
  wait_until(7, 55);
  board({id(2), 0});
  wait_until(8, 31);
  operate(cancel_departure{kFirst, {}, true, stop(1)});
  operate(cancel_departure{kFirst, {kSmall}, true});
  EXPECT_EQ(journey(2).legs.back().departure, kSmall);
  EXPECT_EQ(legs_of(1), legs{"G1 B-C!"});
}

TEST_F(breakdown, too_small_a_relief_takes_no_shows_last) {
  sell(1, {leg(0, 0, 2)}, 3);
  sell(2, {leg(0, 0, 2)}, 3);
  wait_until(8, 40);
  operate(cancel_departure{kFirst, {kSmall}, true, stop(1), {id(1)}});
  EXPECT_EQ(journey(2).legs.back().departure, kSmall);
  EXPECT_EQ(legs_of(1), (legs{"G1 A-B", "G1 B-C!"}));
}

TEST_F(breakdown, too_small_a_vehicle_takes_no_shows_last) {
  sell(1, {leg(0, 0, 2)}, 3);
  sell(2, {leg(0, 1, 2)}, 3);
  wait_until(8, 31);
  operate(restock_departure{kFirst, small_vehicle(), {}, true, stop(1), {}, {id(1)}});
  EXPECT_EQ(legs_of(2), legs{"G1 B-C"});
  EXPECT_EQ(legs_of(1), (legs{"G1 A-B", "G1 B-C!"}));
}

TEST_F(breakdown, a_split_keeps_discounts_extras_and_the_ride_of_a_pass) {
  create_code(code_terms(10));
  auto const group = buy(with_extra(with_code(hold_of(1, {leg(0, 0, 2)}, 4, kBuyer)), "bike"));
  buy(with_pass("week", hold_of(2, {leg(0, 0, 2)}, 1, kBuyer)));
  wait_until(8, 40);
  end_at_b({kNoon});
  auto const parts = booking(1).orders.back();
  EXPECT_EQ(parts.total, group.total);
  EXPECT_EQ(parts.promo.value().discount, group.promo.value().discount);
  EXPECT_EQ(parts.tickets.at(4).offer->extras.size(), 1U);
  EXPECT_EQ(order(kPass).card.value().rides_used, 1U);
}

TEST_F(breakdown, a_kept_ticket_needs_no_second_payment) {
  sell(1, {leg(0, 0, 2, "saver")});
  operate(cancel_departure{.departure = kFirst, .replacements = {}, .keeps_tickets = true});
  EXPECT_EQ(legs_of(1), legs{"G1 A-C!"});
  EXPECT_EQ(cost_of(reroute(1, 2, leg(3, 0, 2))), 0);
  EXPECT_EQ(returned(1), 0);
}

TEST_F(breakdown, a_blocked_coach_stays_blocked) {
  auto const seat = sell(1, {leg(0, 0, 2)}, 2).tickets[0].label;
  operate(block_seats{kFirst, {{"01", ""}}});
  restart();
  refund(1, {0});
  EXPECT_EQ(free_seats(), 0);
  operate(restock_departure{kFirst, small_vehicle(), {}});
  EXPECT_EQ(free_seats(), 0);

  operate(block_seats{.departure = kFirst, .seats = {{"01", seat}}, .blocked = false});
  refund(1);
  EXPECT_EQ(free_seats(), 1);
  operate(block_seats{.departure = kFirst, .seats = {{"01", ""}}, .blocked = false});
  EXPECT_EQ(free_seats(), 4);
}

class full_coach : public breakdown {
 protected:
  static test::small_world large_parties() {
    auto out = test::world_with_offers();
    out.limits.passengers_per_order_max = 50;
    return out;
  }
  full_coach() : breakdown{large_parties()} {}
};

TEST_F(full_coach, is_split_over_several_orders) {
  sell(1, {leg(0, 0, 2)}, 50);
  wait_until(8, 40);
  end_at_b({kNoon});
  EXPECT_EQ(
      sales.machine.find_departure(kNoon, engine::detail::with_boarding).value().boarding.size(),
      50U);
  EXPECT_EQ(journey(1).passengers.size(), 50U);
}

}  // namespace
}  // namespace chepiao::breakdown_tests
