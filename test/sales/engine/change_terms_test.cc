// The fees of a change, other seats, owed routes, and extras and passes on parts of a journey.

#include <chrono>

#include "test/sales/engine/offer_world.h"

namespace chepiao::change_terms_tests {
namespace {

using namespace std::chrono_literals;
using test::hold_of;

using change_fees = test::booking_test;

TEST_F(change_fees, flex_leg_is_changed_free_beside_a_saver_leg) {
  buy(hold_of(1, {leg(0, 0, 1, "saver"), leg(1, 1, 2)}));
  auto const next_day = std::vector{days_later(1, leg(0, 0, 1)), days_later(1, leg(1, 1, 2))};
  EXPECT_EQ(cost_of(change_of(1, {0, 1}, 2, next_day)), 250);
}

TEST_F(change_fees, count_a_change_only_against_the_leg_that_had_it) {
  buy(hold_of(1, {leg(0, 0, 1, "once"), leg(1, 1, 2)}));
  EXPECT_EQ(cost_of(change_of(1, {1}, 2, {leg(3, 1, 2)})), 0);
  auto both = change_of(1, {0}, 3, {days_later(1, leg(0, 0, 1)), days_later(1, leg(1, 1, 2))});
  both.booking_tickets.push_back({id(2), 0});
  EXPECT_EQ(cost_of(both), 0);
  EXPECT_EQ(ask(change_of(3, {0}, 4, {leg(0, 0, 1)})), "already_changed");
}

TEST_F(change_fees, refund_an_extra_that_stays_behind_by_the_time_of_its_own_leg) {
  buy(with_extra(hold_of(1, {leg(0, 0, 1, "once"), leg(3, 1, 2, "once")}), "bag"));
  wait(world.schedule.day_start(test::kToday + 1) - sales.clock.now());
  auto request =
      change_of(1, {0, 1}, 2, {days_later(1, leg(0, 0, 1)), days_later(1, leg(3, 1, 2))});
  request.without_extras = {"bag"};
  EXPECT_EQ(cost_of(request), -50 - 90);
}

TEST_F(change_fees, counter_change_keeps_a_counter_fare) {
  auto hold = hold_of(1, {leg(0, 0, 2, "local")});
  hold.channel = sales_channel::counter;
  buy(hold);
  auto later = change(1, 2, leg(3, 0, 2));
  EXPECT_EQ(count(quote(later).value().to_pay), 1'000);
  later.channel = sales_channel::counter;
  EXPECT_EQ(cost_of(later), 0);
  EXPECT_EQ(order(2).tickets[0].offer->product.code, "local");
}

using other_seats = test::booking_test;

TEST_F(other_seats, seat_is_chosen_later_for_the_seat_fee) {
  buy(hold_of(1, {leg(0, 0, 2, "saver")}));
  EXPECT_EQ(cost_of(change(1, 2, on_seat("07D", leg(0, 0, 2)))), 50);
  EXPECT_EQ(order(2).tickets[0].label, "07D");
  EXPECT_EQ(cost_of(change(2, 3, on_seat("08D", leg(0, 0, 2)))), 0);
  EXPECT_EQ(ask(refund_tickets{id(3), kBuyer, {}}), "not_refundable");
}

TEST_F(other_seats, do_not_count_as_a_change) {
  buy(hold_of(1, {leg(0, 0, 2, "once")}));
  EXPECT_EQ(cost_of(change(1, 2, on_seat("07D", leg(0, 0, 2)))), 50);
  EXPECT_EQ(cost_of(change(2, 3, on_seat("07D", leg(3, 0, 2)))), 0);
  EXPECT_EQ(ask(change(3, 4, leg(0, 0, 2))), "already_changed");
  EXPECT_EQ(cost_of(change(3, 4, on_seat("08D", leg(3, 0, 2)))), 0);
}

TEST_F(other_seats, keep_the_fare_and_the_discounts_of_the_sale) {
  create_code(code_terms(50));
  buy(with_code(hold_of(1, {leg(0, 0, 2)}, 4)));
  world.prices.rates.front().minor_per_1000_km *= 2;
  EXPECT_EQ(cost_of(change_of(1, {0}, 2, {on_seat("07D", leg(0, 0, 2))})), 50);
  EXPECT_EQ(refunded(2), 200 + 50);
}

TEST_F(other_seats, are_free_on_a_late_train_and_keep_its_free_refund) {
  buy(hold_of(1, {leg(0, 0, 2, "saver")}));
  delay_by_70_minutes(leg(0, 0, 2));
  EXPECT_EQ(cost_of(change(1, 2, on_seat("07D", leg(0, 0, 2)))), 0);
  EXPECT_EQ(refunded(2), 1'000);
}

TEST_F(other_seats, are_chosen_for_a_child_after_its_adult) {
  auto hold = hold_of(1, {leg(0, 0, 2)}, 2);
  hold.passengers.back().type = passenger_type::child;
  buy(hold);
  EXPECT_EQ(cost_of(change_of(1, {0}, 2, {on_seat("07D", leg(0, 0, 2))})), 50);
  EXPECT_EQ(cost_of(change_of(1, {1}, 3, {on_seat("07F", leg(0, 0, 2))})), 50);
}

TEST_F(other_seats, are_a_change_if_an_extra_stays_behind) {
  buy(with_extra(hold_of(1, {leg(0, 0, 2)}), "bike"));
  auto request = change(1, 2, on_seat("07D", leg(0, 0, 2)));
  request.without_extras = {"bike"};
  EXPECT_EQ(cost_of(request), 50 - 300);
}

// A ticket from A to B whose train is late, after which the fares have doubled.
class owed_routes : public test::booking_test {
 protected:
  owed_routes() {
    buy(hold_of(1, {leg(0, 0, 1)}));
    delay_by_70_minutes(leg(0, 0, 1));
    world.prices.rates.front().minor_per_1000_km *= 2;
  }
  std::int64_t due_for(std::vector<leg_request> legs) const {
    return count(quote(change_of(1, {0}, 2, std::move(legs))).value().to_pay);
  }
};

TEST_F(owed_routes, delay_does_not_buy_a_day_trip_beyond_the_destination) {
  EXPECT_EQ(due_for({leg(3, 0, 2), leg(2, 0, 1)}), 6'000 - 1'000);
}

TEST_F(owed_routes, are_free_for_a_week) {
  EXPECT_EQ(due_for({days_later(7, leg(0, 0, 1))}), 0);
  EXPECT_EQ(due_for({days_later(8, leg(0, 0, 1))}), 1'000);
}

TEST_F(owed_routes, may_have_a_short_detour_but_no_long_one) {
  EXPECT_EQ(due_for({leg(4, 0, 1), leg(6, 0, 1)}), 4'000 - 1'000);
  EXPECT_EQ(cost_of(change_of(1, {0}, 2, {leg(4, 0, 1), leg(5, 0, 1)})), 0);
  EXPECT_EQ(refunded(2), 1'000);
}

TEST_F(owed_routes, cost_one_of_a_group_nothing_and_the_others_neither) {
  buy(hold_of(3, {leg(3, 0, 1)}, 4));
  delay_by_70_minutes(leg(3, 0, 1));
  EXPECT_EQ(cost_of(change_of(3, {0}, 4, {leg(1, 0, 1)})), 0);
  EXPECT_EQ(cost_of(change(4, 5, days_later(1, leg(1, 0, 1)))), 0);
  EXPECT_EQ(refunded(3, {1}), 1'600);
}

TEST_F(owed_routes, take_no_further_ride_from_a_pass_however_often_they_are_owed) {
  buy(with_pass("two", hold_of(3, {leg(3, 0, 1)})));
  delay_by_70_minutes(leg(3, 0, 1));
  EXPECT_EQ(cost_of(change_of(3, {0}, 4, {leg(4, 0, 1), leg(5, 0, 1)})), 0);
  EXPECT_EQ(order(kPass).card.value().rides_used, 1U);
  delay_by_70_minutes(leg(4, 0, 1));
  auto const next_day = std::vector{days_later(1, leg(4, 0, 1)), days_later(1, leg(5, 0, 1))};
  EXPECT_EQ(cost_of(change_of(4, {0, 1}, 5, next_day)), 0);
  EXPECT_EQ(order(kPass).card.value().rides_used, 1U);
}

class journey_extras : public test::booking_test {
 protected:
  journey_extras() { buy(hold_of(1, {leg(0, 0, 1), leg(1, 1, 2)})); }
};

TEST_F(journey_extras, bicycle_is_not_sold_for_half_a_journey_in_silence) {
  buy(with_extra(hold_of(2, {leg(1, 1, 2)}), "bike"));
  auto request = change_extras{id(1), kBuyer, id(3), {{0, {{"bike"}}}, {1, {{"bike"}}}}};
  EXPECT_EQ(ask(request), "extra_sold_out");
  request.tickets.pop_back();
  EXPECT_EQ(quote(request).error().field, "extras.bike");
  EXPECT_EQ(ask(request), "extra_for_part_of_journey");
  request.part_of_journey = true;
  EXPECT_EQ(cost_of(request), 300);
}

TEST_F(journey_extras, need_no_confirmation_on_every_leg_or_if_they_do_not_travel_along) {
  EXPECT_EQ(cost_of(change_extras{id(1), kBuyer, id(2), {{0, {{"bike"}}}, {1, {{"bike"}}}}}), 600);
  EXPECT_EQ(cost_of(change_extras{id(2), kBuyer, id(3), {{0, {{"bike"}, {"bag"}}}}}), 100);
}

using partial_passes = test::booking_test;

TEST_F(partial_passes, cover_their_part_of_a_longer_ride) {
  EXPECT_EQ(count(buy(with_pass("two", hold_of(1, {leg(0, 0, 2)}))).total), 1'000);
  EXPECT_EQ(order(kPass).card.value().rides_used, 1U);
  EXPECT_EQ(cost_of(change(1, 2, leg(3, 0, 2))), 0);
  EXPECT_EQ(cost_of(change(2, 3, leg(3, 0, 1))), -1'000);
  EXPECT_EQ(cost_of(change(3, 4, leg(0, 0, 2))), 1'000);
  EXPECT_EQ(order(kPass).card.value().rides_used, 1U);
  EXPECT_EQ(refunded(4), 1'000);
  EXPECT_EQ(order(kPass).card.value().rides_used, 0U);
}

// The actions that a booking states for its tickets.
class stated_actions : public test::booking_test {
 protected:
  std::vector<ticket_actions> actions() const {
    return sales.machine.find_booking(id(1), sales.clock.now(), sales_channel::web)
        .value()
        .actions.value();
  }
  static std::string told(result<ticket_action> const& action) {
    return action ? std::to_string(count(action->fee))
                  : std::string{action.error().code.row().wire_code};
  }
  static std::string told(result<quote_view> const& quoted, minor_units quote_view::* amount) {
    return quoted ? std::to_string(count(*quoted.*amount))
                  : std::string{quoted.error().code.row().wire_code};
  }
  // For tickets from A to C.
  void expect_agreement_with_quotes(std::size_t tickets) {
    auto const all = actions();
    ASSERT_EQ(all.size(), tickets);
    for (auto const& each : all) {
      auto const [n, index] = std::pair{each.ticket.order.low, each.ticket.index};
      auto const own = std::to_underlying(order(n).tickets[index].departure.service);
      auto const refund = quote(refund_tickets{id(n), kBuyer, {index}});
      EXPECT_EQ(told(each.refund), told(refund, &quote_view::fee));
      EXPECT_EQ(each.refund.value_or(ticket_action{}).to_return,
                refund.value_or(quote_view{}).to_return);
      auto moved = quote(change_of(n, {index}, 40, {leg(own == 0 ? 3 : 0, 0, 2)}));
      if (moved) moved->fee = moved->fee - moved->reclaimed;  // it depends on the new ticket
      EXPECT_EQ(told(each.change), told(moved, &quote_view::fee));
      auto const seated = quote(change_of(n, {index}, 40, {on_seat("09D", leg(own, 0, 2))}));
      EXPECT_EQ(told(each.seat), told(seated, &quote_view::to_pay));
      auto const with_bag = quote(change_extras{id(n), kBuyer, id(40), {{index, {{"bag"}}}}});
      EXPECT_EQ(told(each.extras), told(with_bag, &quote_view::fee));
    }
  }
};

TEST_F(stated_actions, are_only_given_for_a_channel) {
  buy(hold_of(1, {leg(0, 0, 2)}));
  EXPECT_FALSE(sales.machine.find_booking(id(1), sales.clock.now()).value().actions);
  EXPECT_EQ(actions().size(), 1U);
}

TEST_F(stated_actions, agree_with_the_quotes_of_a_saver) {
  buy(hold_of(1, {leg(0, 0, 2, "saver")}));
  EXPECT_EQ(told(actions().at(0).refund), "not_refundable");
  EXPECT_EQ(told(actions().at(0).change), "500");
  EXPECT_EQ(told(actions().at(0).seat), "50");
  expect_agreement_with_quotes(1);
  delay_by_70_minutes(leg(0, 0, 2));
  EXPECT_EQ(told(actions().at(0).refund), "0");
  EXPECT_FALSE(actions().at(0).terms);
  expect_agreement_with_quotes(1);
}

TEST_F(stated_actions, agree_with_the_quotes_of_a_group_after_each_step) {
  create_code(code_terms(50));
  buy(with_code(hold_of(1, {leg(0, 0, 2, "once")}, 4)));
  expect_agreement_with_quotes(4);
  ASSERT_EQ(ask(change_of(1, {0}, 2, {leg(3, 0, 2)})), "ok");
  EXPECT_EQ(told(actions().at(0).change), "change_pending");
  expect_agreement_with_quotes(4);
  ASSERT_EQ(pay(2), "ok");
  expect_agreement_with_quotes(4);
  refund(1, {1});
  expect_agreement_with_quotes(3);
}

TEST_F(stated_actions, name_the_moment_at_which_their_fee_ends) {
  buy(hold_of(1, {leg(0, 0, 2, "once")}));
  auto const first = actions().at(0).refund.value();
  EXPECT_EQ(count(first.fee), 180);
  sales.clock.set(first.until - 1ms);
  EXPECT_EQ(told(actions().at(0).refund), "180");
  sales.clock.set(first.until + 1ms);
  EXPECT_EQ(told(actions().at(0).refund), "900");
  expect_agreement_with_quotes(1);
}

}  // namespace
}  // namespace chepiao::change_terms_tests
