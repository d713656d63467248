#include <gtest/gtest.h>

#include "test/sales/engine/travel_day.h"

namespace chepiao::lasting_rights_tests {
namespace {

using test::hold_of;

class lasting_rights : public test::travel_day_test {
 protected:
  std::uint32_t code_uses() const { return sales.machine.find_promo_codes("CODE").at(0).uses; }
  void sell_with_single_use_code(std::vector<leg_request> legs) {
    auto terms = code_terms(0, 500);
    terms.max_uses = 1;
    create_code(terms);
    buy(with_code(hold_of(1, std::move(legs), 1, kBuyer)));
  }
};

TEST_F(lasting_rights, an_unused_ticket_is_refunded_after_a_very_late_train_has_left) {
  sell(1, {leg(0, 0, 2, "saver")}, 2);
  delay(150);
  wait_until(10, 25);
  board({id(1), 1});
  wait_until(10, 45);
  restart();
  EXPECT_EQ(refund(1, {1}), -1);
  EXPECT_TRUE(journey(1).remedies.value().is_for_unused);
  EXPECT_EQ(refunded(1, {0}), 1000);
}

TEST_F(lasting_rights, stay_when_the_ticket_gets_another_seat_or_an_extra) {
  sell(1, {leg(0, 0, 2, "saver")});
  sell(2, {leg(0, 0, 2, "saver")});
  delay(150);
  auto other_seat = leg(0, 0, 2);
  other_seat.seats = {{"01", "02A"}};
  cost_of(change(1, 3, other_seat));
  cost_of(change_extras{
      .order = id(2), .account = kBuyer, .new_order = id(4), .tickets = {{0, {{"bike", 1}}}}});
  wait_until(10, 45);
  EXPECT_TRUE(journey(3).remedies.value().is_for_unused);
  EXPECT_TRUE(journey(4).remedies.value().is_for_unused);
}

TEST_F(lasting_rights, a_delay_that_is_entered_afterwards_counts_from_the_boarding_stop) {
  sell(1, {leg(0, 0, 2, "saver")});
  sell(2, {leg(0, 1, 2, "saver")});
  sell(3, {leg(0, 1, 2, "saver")});
  wait_until(15, 0);
  delay(59, 1);
  EXPECT_EQ(refund(2), -1);
  delay(60, 1);
  EXPECT_EQ(refund(1), -1);
  EXPECT_EQ(refunded(2), 500);
  wait_until(24 + 9, 3);
  EXPECT_NE(ask(refund_tickets{id(3), kBuyer, {}}), "ok");
}

TEST_F(lasting_rights, whoever_gave_up_waiting_takes_a_later_train_or_gives_up_the_return) {
  sell(1, {leg(0, 0, 2, "saver")});
  auto const trip = sell(2, {leg(0, 0, 2, "saver"), leg(2, 0, 2, "saver")});
  delay(90);
  wait_until(11, 0);
  EXPECT_EQ(cost_of(reroute(1, 3, leg(3, 0, 2))), 0);
  EXPECT_EQ(refund(2, {1}), -1);
  EXPECT_EQ(journey(2).remedies.value().refund_with_return.value().amount, trip.total);
}

TEST_F(lasting_rights, a_check_in_on_a_later_leg_shows_that_the_late_one_was_travelled) {
  sell(1, {leg(0, 0, 1, "saver"), leg(3, 1, 2, "saver")});
  delay(90);
  wait_until(13, 25);
  board({id(1), 1});
  EXPECT_EQ(refund(1, {0}), -1);
}

TEST_F(lasting_rights, a_checked_in_passenger_can_leave_a_train_that_does_not_start) {
  sell(1, {leg(0, 0, 2, "saver")}, 3);
  wait_until(7, 56);
  for (auto i = std::uint8_t{0}; i < 3; ++i) board({id(1), i});
  delay(240);
  restart();
  EXPECT_EQ(refunded(1, {0}), 1000);
  EXPECT_EQ(cost_of(change_of(1, {1}, 2, {leg(1, 0, 2)})), 0);
  wait_until(12, 0);
  EXPECT_EQ(ask(refund_tickets{id(1), kBuyer, {2}}), "already_checked_in");
}

TEST_F(lasting_rights, whoever_boards_a_late_train_has_accepted_its_delay) {
  sell(1, {leg(0, 0, 2)});
  delay(120);
  wait_until(9, 50);
  board({id(1), 0});
  delay(125);
  EXPECT_EQ(ask(refund_tickets{id(1), kBuyer, {}}), "already_checked_in");
}

TEST_F(lasting_rights, a_trip_can_be_given_up_when_the_way_home_is_cancelled) {
  sell(1, {leg(0, 0, 2, "saver"), leg(2, 0, 2, "saver")});
  sell(2, {leg(0, 0, 2, "saver"), leg(2, 0, 2, "saver")});
  operate(cancel_departure{kHome, {}});
  EXPECT_EQ(journey(1, 1).remedies.value().refund_with_return.value().amount, minor_units{1000});
  EXPECT_EQ(refunded(1, {0}), 1000);
  wait_until(8, 1);
  EXPECT_EQ(refund(2, {0}), -1);
}

TEST_F(lasting_rights, a_kept_way_home_must_be_given_up_with_the_outward_journey) {
  sell(1, {leg(0, 0, 2, "saver"), leg(2, 0, 2, "saver")});
  operate(cancel_departure{.departure = kHome, .replacements = {}, .keeps_tickets = true});
  EXPECT_EQ(refund(1, {0}), -1);
  EXPECT_EQ(refunded(1), 2000);
}

TEST_F(lasting_rights, a_code_comes_back_when_the_operator_cancels_and_a_new_route_takes_it_again) {
  sell_with_single_use_code({leg(0, 0, 2)});
  operate(cancel_departure{kFirst, {}});
  restart();
  EXPECT_EQ(code_uses(), 0U);
  EXPECT_EQ(cost_of(reroute(1, 2, leg(3, 0, 2))), 1500);
  EXPECT_EQ(code_uses(), 1U);
  operate(cancel_departure{kNoon, {}});
  EXPECT_EQ(ask(with_code(hold_of(3, {leg(1, 0, 2)}, 1, kBuyer))), "ok");
}

TEST_F(lasting_rights, a_code_comes_back_from_several_orders_that_have_lost_its_discount) {
  auto terms = code_terms(0, 500);
  terms.minimum_total = minor_units{4000};
  create_code(terms);
  buy(with_code(hold_of(1, {leg(0, 0, 2)}, 2, kBuyer)));
  cost_of(change(1, 2, leg(3, 0, 1)));
  auto alone = change(2, 3, leg(3, 1, 2));
  alone.tickets = {0};
  cost_of(alone);
  ASSERT_FALSE(order(2).promo || order(3).promo);
  ASSERT_EQ(code_uses(), 1U);
  operate(cancel_departure{kNoon, {}});
  EXPECT_EQ(code_uses(), 0U);
}

TEST_F(lasting_rights, a_code_that_a_void_gave_back_is_taken_again_by_a_new_route) {
  sell_with_single_use_code({leg(0, 0, 2)});
  operate(cancel_departure{.departure = kFirst, .replacements = {}, .keeps_tickets = true});
  ASSERT_EQ(ask(void_sale{id(1), account_id{99}, instant::max()}), "ok");
  restart();
  EXPECT_EQ(code_uses(), 0U);
  cost_of(reroute(1, 2, leg(3, 0, 2)));
  EXPECT_EQ(code_uses(), 1U);
  operate(cancel_departure{kNoon, {}});
  EXPECT_EQ(code_uses(), 0U);
}

TEST_F(lasting_rights, a_code_stays_used_while_a_ticket_has_its_discount) {
  sell_with_single_use_code({leg(0, 0, 2), leg(2, 0, 2)});
  operate(cancel_departure{kFirst, {}});
  EXPECT_EQ(code_uses(), 1U);
  refund(1);
  EXPECT_EQ(code_uses(), 0U);
}

TEST_F(lasting_rights, a_code_stays_used_after_a_refund_that_the_buyer_chose) {
  sell_with_single_use_code({leg(0, 0, 2)});
  refund(1);
  EXPECT_EQ(code_uses(), 1U);
}

TEST_F(lasting_rights, end_with_compensation) {
  sell(1, {leg(0, 0, 2)});
  delay(150);
  wait_until(12, 0);
  ASSERT_TRUE(journey(1).remedies);
  operate(compensate_tickets{{{.order = id(1), .totals = {{0, minor_units{100}}}}}});
  EXPECT_FALSE(journey(1).remedies);
}

TEST_F(lasting_rights, a_cancellation_settles_the_child_of_a_compensated_adult_once) {
  auto party = hold_of(1, {leg(0, 0, 2)}, 2, kBuyer);
  party.passengers.back().type = passenger_type::child;
  buy(party);
  wait_until(12, 0);
  operate(compensate_tickets{{{.order = id(1), .totals = {{0, minor_units{100}}}}}});
  ASSERT_EQ(ask(cancel_departure{kFirst, {}, true}), "ok");
  ASSERT_EQ(ask(serve_disruptions{}), "ok");
  ASSERT_EQ(ask(serve_disruptions{}), "ok");
  auto const again =
      sales.machine.decide({.identity = {}, .body = serve_disruptions{}}, sales.clock.now());
  EXPECT_FALSE(again.value().happened);
}

}  // namespace
}  // namespace chepiao::lasting_rights_tests
