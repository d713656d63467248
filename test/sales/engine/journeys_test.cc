#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "test/sales/engine/audited.h"
#include "test/sales/engine/desk.h"
#include "test/sales/engine/folded.h"

namespace chepiao::journey_tests {
namespace {

using std::chrono::hours;
using std::chrono::minutes;
using enum leg_state;
using states = std::vector<leg_state>;

constexpr auto kBuyer = account_id{1};
constexpr auto kFirst = order_id{0, 1};
constexpr auto kFare = 10'000;  // of 100 km

// A train is named by its stations and the hour at which it leaves. It takes 40 minutes.
test::small_world network() {
  auto world = test::small_world{};
  for (std::string const name : {"AB08", "AB09", "AB19", "BC09", "BC10", "BC11", "CD10", "CD12",
                                 "AC10", "AD08", "CB17", "BA18"}) {
    world.add({.number = name,
               .stops = {name.substr(0, 1), name.substr(1, 1)},
               .classes = {{"second", 2}},
               .departs_s = std::stoi(name.substr(2)) * 3600,
               .segment_s = 40 * 60,
               .segment_m = name == "AC10" ? 300'000 : 100'000});
  }
  world.after_sale = rulebook::built_in();
  for (auto& rules : world.after_sale->sets) {
    rules.change.times = ticket_change_rules::count::any;
    rules.change.destination_at_least = {};
  }
  world.finish();
  return world;
}

class journeys : public testing::Test {
 protected:
  using trains = std::vector<char const*>;

  void TearDown() override {
    test::expect_clean(d.history);
    EXPECT_EQ(test::folded(world, d.history).state_root(), d.machine.state_root());
    EXPECT_EQ(test::reloaded(world, d.machine).state_root(), d.machine.state_root());
  }

  leg_request leg(char const* train) const {
    return test::leg_of(world.service_called(train).id, 0, 1);
  }
  std::vector<leg_request> legs(trains const& names) const {
    auto out = std::vector<leg_request>(names.size());
    std::ranges::transform(names, out.begin(), [&](char const* name) { return leg(name); });
    return out;
  }
  order_view run(command_body body) {
    auto out = d.ask(std::move(body));
    EXPECT_TRUE(out.has_value());
    d.run_timers();
    return out.value_or(order_view{});
  }
  void pay(order_view const& order) {
    run(pay_order{order.order, order.account, payment_method::sandbox});
  }
  void buy(trains const& names, std::size_t people = 1) {
    pay(run(test::hold_of(1, legs(names), people)));
  }
  stop_ref origin(char const* train) const { return {world.service_called(train).calls[0].at}; }
  void delay(char const* train, int late) {
    run(delay_departure{leg(train).departure, {{origin(train), minutes{late}}}});
  }
  void cancel(char const* train) { run(cancel_departure{leg(train).departure, {}}); }
  order_id wait_for(char const* train) {
    auto const request =
        run(join_waitlist{.order = {0, 9},
                          .account = account_id{9},
                          .wishes = {{.departure = leg(train).departure, .to = stop_index{1}}},
                          .passengers = test::hold_of(9, {}).passengers});
    pay(request);
    return request.order;
  }

  booking_view booking() const { return d.machine.find_booking(kFirst, d.clock.now()).value(); }
  states states_of(std::size_t journey = 0) const {
    auto const all = booking().journeys.at(journey).legs;
    auto out = states(all.size());
    std::ranges::transform(all, out.begin(), &journey_leg::state);
    return out;
  }
  std::vector<ticket_id> tickets_on(trains const& names) const {
    auto out = std::vector<ticket_id>{};
    for (auto const& journey : booking().journeys) {
      for (auto const& each : journey.legs) {
        if (std::ranges::count(legs(names), each.departure, &leg_request::departure) > 0) {
          out.insert(out.end(), each.tickets.begin(), each.tickets.end());
        }
      }
    }
    return out;
  }
  refund_tickets refund(trains const& names) const {
    return {
        .order = kFirst, .account = kBuyer, .tickets = {}, .booking_tickets = tickets_on(names)};
  }
  std::int64_t fee(trains const& names) const {
    return count(d.machine.quote(refund(names), d.clock.now()).value().fee);
  }
  change_tickets change(trains const& old, trains const& fresh) {
    auto const route = legs(fresh);
    return {.order = kFirst,
            .account = kBuyer,
            .tickets = {},
            .new_order = {1, ++changes},
            .leg = route.front(),
            .booking_tickets = tickets_on(old),
            .onward = {route.begin() + 1, route.end()}};
  }
  std::optional<refusal_id> refusal_of(command_body body) {
    auto const answer = d.ask(std::move(body));
    return answer ? std::nullopt : std::optional{answer.error().code};
  }

  test::small_world const world = network();
  test::desk d{world};
  std::uint64_t changes = 0;
};

TEST_F(journeys, split_a_day_trip_where_it_turns_back) {
  buy({"AB08", "BC09", "CB17", "BA18"}, 2);
  auto const all = booking().journeys;
  ASSERT_EQ(all.size(), 2U);
  for (auto const& each : all) {
    EXPECT_EQ(each.legs.size(), 2U);
    EXPECT_EQ(each.passengers.size(), 2U);
    EXPECT_FALSE(each.remedies);
  }
}

TEST_F(journeys, free_every_train_after_a_missed_connection_and_reroute_them_at_once) {
  buy({"AB08", "BC09", "CD10"}, 2);
  EXPECT_GT(fee({"CD10"}), 0);
  delay("AB08", 30);
  EXPECT_EQ(states_of(), (states{valid, missed, unreachable}));
  EXPECT_EQ(fee({"CD10"}), 0);
  EXPECT_FALSE(booking().journeys[0].legs[1].route.alternative);  // BC10 would lose CD10

  auto const rerouted = run(change({"BC09", "CD10"}, {"BC10", "CD12"}));
  EXPECT_EQ(rerouted.status, order_status::ticketed);
  EXPECT_EQ(rerouted.booking(), kFirst);
  EXPECT_EQ(states_of(), (states{valid, valid, valid}));
  EXPECT_GT(fee({"BC10"}), 0);

  delay("AB08", 90);
  EXPECT_EQ(fee({"BC10"}), 0);
  EXPECT_EQ(booking().journeys[0].legs[1].route.alternative.value().departure,
            leg("BC11").departure);
}

TEST_F(journeys, offer_no_train_that_clashes_with_the_scheduled_time_of_a_late_one) {
  buy({"AB08", "BC09", "CD10"});
  delay("CD10", 120);
  delay("AB08", 30);
  EXPECT_EQ(refusal_of(change({"BC09"}, {"BC10"})), refusal_code::journey_conflict);
  EXPECT_FALSE(booking().journeys[0].legs[1].route.alternative);
}

TEST_F(journeys, free_the_return_only_with_the_outward_journey) {
  buy({"AB08", "BC09", "CB17", "BA18"});
  cancel("AB08");
  EXPECT_EQ(states_of(), (states{lost, unreachable}));
  EXPECT_GT(fee({"CB17", "BA18"}), 0);
  auto const remedies = booking().journeys[0].remedies.value();
  EXPECT_EQ(count(remedies.refund.value().amount), kFare);
  EXPECT_EQ(count(remedies.refund_with_return.value().amount), 3 * kFare);
  EXPECT_EQ(count(run(refund({"BC09", "CB17", "BA18"})).returned), 4 * kFare);
}

TEST_F(journeys, rebook_a_lost_leg_once_for_at_most_its_refund) {
  buy({"AB08", "BC09"});
  cancel("AB08");
  auto const again = change({"AB08"}, {"AB19"});
  auto const held = run(change({"AB08", "BC09"}, {"AC10"}));
  EXPECT_EQ(count(held.due), kFare);
  EXPECT_EQ(refusal_of(again), refusal_code::change_pending);
  pay(held);
  EXPECT_EQ(states_of(), states{valid});
  EXPECT_EQ(refusal_of(again), refusal_code::already_refunded);
}

TEST_F(journeys, stay_in_memory_together_until_the_last_departure_is_closed) {
  buy({"AB08"});
  cancel("AB08");
  d.clock.advance(hours{1});
  d.run_timers();
  pay(run(change({"AB08"}, {"AB19"})));
  for (auto const& [wait, orders] : {std::pair{30, 2U}, {1, 2U}, {12, 2U}, {1, 0U}}) {
    d.clock.advance(hours{wait});
    d.run_timers();
    EXPECT_EQ(d.machine.count().orders, orders);
  }
}

TEST_F(journeys, change_tickets_of_two_orders_when_the_difference_is_paid) {
  buy({"AB08", "BC09"});
  run(change({"BC09"}, {"BC10"}));
  auto const held = run(change({"AB08", "BC10"}, {"AC10"}));
  EXPECT_EQ(count(held.replaces.value().credit), 2 * kFare);
  auto const after_restart =
      test::reloaded(world, d.machine).quote(refund({"BC10"}), d.clock.now());
  ASSERT_FALSE(after_restart);
  EXPECT_EQ(after_restart.error().code, refusal_code::change_pending);
  pay(held);
  EXPECT_EQ(std::ranges::count(booking().orders, order_status::changed, &order_view::status), 2);
}

TEST_F(journeys, refund_tickets_of_two_orders_or_none) {
  buy({"AB08", "BC09"});
  run(change({"BC09"}, {"BC10"}));
  auto foreign = refund({"AB08", "BC10"});
  foreign.booking_tickets.push_back({run(test::hold_of(2, legs({"CD12"}))).order, 0});
  EXPECT_EQ(refusal_of(foreign), refusal_code::unknown_ticket);
  ASSERT_TRUE(d.ask(refund({"AB08", "BC10"}), test::key(1)));
  EXPECT_TRUE(booking().journeys.empty());
}

TEST_F(journeys, need_the_usual_time_for_a_connection_that_only_a_delay_makes_possible) {
  buy({"AB08", "BC09"});
  delay("BC09", 644);
  EXPECT_EQ(refusal_of(change({"AB08"}, {"AB19"})), refusal_code::connection_broken);
  delay("BC09", 645);
  EXPECT_TRUE(d.ask(change({"AB08"}, {"AB19"})));
}

TEST_F(journeys, refuse_what_cannot_be_travelled) {
  EXPECT_EQ(refusal_of(test::hold_of(1, legs({"AB19", "BA18"}))),
            refusal_code::return_before_outward);
  EXPECT_EQ(refusal_of(test::hold_of(1, legs({"AB19", "BC10", "CB17", "BA18"}))),
            refusal_code::connection_broken);
  delay("AB09", 30);
  EXPECT_EQ(refusal_of(test::hold_of(1, legs({"AB09", "BC10"}))), refusal_code::connection_broken);
  buy({"AB08", "BC10", "CB17"});
  for (auto const* const train : {"AB09", "AB19", "AD08"}) {
    EXPECT_EQ(refusal_of(change({"AB08"}, {train})), refusal_code::connection_broken) << train;
  }
  EXPECT_EQ(refusal_of(change({"AB08", "BC10"}, {"AB19"})), refusal_code::return_before_outward);
  EXPECT_EQ(refusal_of(change({"BC10", "CB17"}, {"BC11"})), refusal_code::invalid_field);
}

TEST_F(journeys, move_a_party_only_to_a_train_that_keeps_its_connection) {
  buy({"AB08", "BC09"});
  run(change({"BC09"}, {"BC10"}));
  run(cancel_departure{leg("AB08").departure, {leg("AB19").departure, leg("AB09").departure}});
  EXPECT_EQ(tickets_on({"AB09"}).size(), 1U);
  EXPECT_EQ(fee({"AB09", "BC10"}), 0);
}

TEST_F(journeys, move_a_party_in_two_orders_as_one) {
  buy({"BC11"}, 2);
  pay(run(test::hold_of(2, legs({"BC10"}))));  // leaves one seat
  auto one = change({"BC11"}, {"BC09"});
  one.booking_tickets.pop_back();
  run(one);
  run(change({"BC11"}, {"BC09"}));
  run(cancel_departure{leg("BC09").departure, {leg("BC10").departure, leg("BC11").departure}});
  EXPECT_EQ(tickets_on({"BC11"}).size(), 2U);
  EXPECT_EQ(booking().orders.size(), 4U);
}

TEST_F(journeys, offer_remedies_only_to_the_passenger_who_was_moved) {
  buy({"AB08"}, 2);
  auto later = change({"AB08"}, {"AB09"});
  later.booking_tickets.pop_back();
  if (auto const changed = run(later); changed.status == order_status::reserved) pay(changed);
  run(cancel_departure{leg("AB08").departure, {leg("AB09").departure}});

  auto const all = booking().journeys;
  ASSERT_EQ(all.size(), 2U);
  EXPECT_EQ(all[0].legs[0].departure, all[1].legs[0].departure);
  EXPECT_FALSE(all[0].remedies.has_value());
  EXPECT_EQ(count(all[1].remedies.value().refund.value().amount), kFare);
}

TEST_F(journeys, let_the_return_make_room_for_a_new_route) {
  buy({"AB08", "BC09", "CB17"});
  auto later = change({"CB17"}, {"CB17"});
  later.leg.departure.day = test::kToday + 1;
  EXPECT_GT(count(d.machine.quote(later, d.clock.now()).value().fee), 0);
  delay("AB08", 30);
  EXPECT_EQ(count(d.machine.quote(later, d.clock.now()).value().fee), 0);
}

TEST_F(journeys, keep_the_return_last_after_a_change_of_destination) {
  buy({"AB08", "BA18"});
  run(change({"AB08"}, {"AD08"}));
  auto later = change({"AD08"}, {"AD08"});
  later.leg.departure.day = test::kToday + 1;
  EXPECT_EQ(refusal_of(later), refusal_code::return_before_outward);
}

TEST_F(journeys, break_while_a_feed_skips_a_stop) {
  buy({"AB08", "BC09"});
  run(report_running{leg("AB08").departure, {{.stop = origin("AB08"), .is_skipped = true}}});
  EXPECT_EQ(states_of(), (states{not_running, unreachable}));
  run(report_running{leg("AB08").departure, {{.stop = origin("AB08")}}});
  EXPECT_EQ(states_of(), (states{valid, valid}));
  EXPECT_EQ(fee({"BC09"}), 0);
}

TEST_F(journeys, keep_a_promo_discount_on_the_days_that_it_covers) {
  auto terms = promo_terms{};
  terms.percent_off = 10;
  terms.money = world.schedule.money;
  terms.last_travel_day = test::kToday;
  terms.max_uses = 1;
  run(create_promo_code{"TEN", terms});
  auto hold = test::hold_of(1, legs({"AB08"}));
  hold.promo = promo_claim{"TEN"};
  pay(run(hold));
  EXPECT_EQ(count(run(change({"AB08"}, {"AB09"})).total), kFare * 9 / 10);
  auto tomorrow = change({"AB09"}, {"AB08"});
  tomorrow.leg.departure.day = test::kToday + 1;
  EXPECT_EQ(count(run(tomorrow).total), kFare);
  EXPECT_EQ(d.machine.find_promo_codes("TEN").at(0).uses, 1U);
}

TEST_F(journeys, end_a_waitlist_request_with_its_only_train) {
  buy({"AB19"}, 2);
  auto const request = wait_for("AB19");
  cancel("AB19");
  EXPECT_EQ(count(d.machine.find_order(request).value().returned), kFare);
}

TEST_F(journeys, free_a_waitlist_seat_on_a_very_late_train) {
  buy({"AB19"}, 2);
  auto const request = wait_for("AB19");
  delay("AB19", 90);
  run(refund({"AB19"}));
  EXPECT_TRUE(d.machine.find_order(request).value().routes.at(0).fee_free);
}

}  // namespace
}  // namespace chepiao::journey_tests
