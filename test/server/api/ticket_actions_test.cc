#include <chrono>
#include <string>

#include <gtest/gtest.h>

#include "test/server/api/offer_shop.h"

// What a booking says that its tickets allow is what the quotes then give.

namespace chepiao::test::ticket_actions_tests {
namespace {

class ticket_actions_api : public offer_shop {
 protected:
  object at_fare(char const* number, char const* fare) const {
    auto leg = ride(number);
    leg["product"] = fare;
    return leg;
  }
  value actions_of(value const& order) {
    auto const booking = get(booking_path(order));
    expect_schema(booking, "Booking");
    return booking.at_pointer("/actions/0");
  }
  // From the scheduled departure of tomorrow's G1.
  void move_clock_to(std::chrono::minutes after) {
    world.advance(trains.schedule.departs_at(trains.service_called("G1"), kToday + 1, {}) + after -
                  world.time.now());
    buyer = world.sign_in("buyer");
  }
};

TEST_F(ticket_actions_api, have_the_price_and_deadline_or_the_refusal) {
  auto const flex = actions_of(buy({ride("G1")}));
  EXPECT_EQ(at(flex, "/refund/to_return/amount"), "1000");
  EXPECT_EQ(at(flex, "/refund/until"), "2026-11-23T06:00:00+08:00");
  EXPECT_EQ(at(flex, "/seat/fee/amount"), "200");
  EXPECT_EQ(at(flex, "/extras"), R"({"allowed":true,"until":"2026-11-23T08:00:00+08:00"})");
  EXPECT_EQ(each_of(flex, "/terms/refunds", "/fee/amount"), "0 200");

  auto const order = buy({at_fare("G1", "saver")});
  auto const saver = actions_of(order);
  EXPECT_EQ(at(saver, "/refund/refusal/code"), "not_refundable");
  EXPECT_EQ(at(saver, "/change/fee/amount"), "300");
  auto const changed = change(order, change_of(tickets_of(order), {ride("G2")}));
  EXPECT_EQ(at(actions_of(order), "/ticket_id"), at(changed, "/tickets/0/ticket_id"));
  EXPECT_EQ(at(actions_of(order), "/change/refusal/code"), "already_changed");
  EXPECT_EQ(at(actions_of(order), "/seat/allowed"), "true");
}

TEST_F(ticket_actions_api, a_refund_has_the_discount_that_the_others_lose) {
  auto const order = buy({ride("G1")}, 4);
  auto const quote =
      post(booking_path(order) + "/refund-quotes", {{"ticket_ids", list{tickets_of(order)[0]}}});
  EXPECT_EQ(at(quote, "/lost_discount/amount"), "750");
  EXPECT_EQ(at(actions_of(order), "/refund/fee"), at(quote, "/fee"));
  EXPECT_EQ(at(actions_of(order), "/refund/to_return/amount"), "0");
}

TEST_F(ticket_actions_api, terms_of_a_late_train_count_from_its_expected_time) {
  delay("G1", 180);
  move_clock_to(std::chrono::minutes{10});
  auto const terms = get("departures/" + at(ride("G1"), "/departure_id") + "/terms?prices=1000");
  EXPECT_EQ(each_of(terms, "/refunds", "/before"),
            "2026-11-23T09:00:00+08:00 2026-11-23T11:00:00+08:00");
  auto const found = get("journeys?from=Aton&to=Bton&date=2026-11-23");
  EXPECT_EQ(at(found, "/journeys/0/classes/0/products/0/terms"),
            R"({"refund":"free","change":"free"})");
  EXPECT_EQ(at(actions_of(buy({ride("G1")})), "/terms/refunds"), at(terms, "/refunds"));
}

TEST_F(ticket_actions_api, a_ticket_whose_train_has_left_allows_nothing) {
  auto const order = buy({ride("G1")});
  move_clock_to(std::chrono::minutes{1});
  auto const actions = actions_of(order);
  EXPECT_EQ(at(actions, "/refund/refusal/code"), "not_refundable");
  EXPECT_EQ(at(actions, "/change/refusal/code"), "change_too_late");
  EXPECT_EQ(at(actions, "/seat/refusal/code"), "departed");
  EXPECT_EQ(at(actions, "/extras/refusal/code"), "departed");
}

TEST_F(ticket_actions_api, a_change_at_the_counter_keeps_a_counter_fare) {
  auto const order = sell_for_cash({at_fare("G1", "local")});
  auto const quote = staff_post(booking_path(order) + "/change-quotes",
                                change_of(tickets_of(order), {ride("G2")}));
  EXPECT_EQ(at(quote, "/to_pay/amount"), "0");
  auto const routes = accepted(send("GET", "admin/" + alternatives_path(order), {}, staff));
  EXPECT_EQ(at(routes, "/alternatives/0/to_pay/amount"), "0");
}

TEST_F(ticket_actions_api, a_group_that_rebooks_in_parts_earns_its_discount_again) {
  auto const order = buy({ride("G1")}, 4);
  cancel("G1");
  auto rest = tickets_of(order);
  auto const last = list{rest.back()};
  rest.pop_back();
  // Too late for a free route, so the three pay their fares.
  EXPECT_EQ(at(change(order, change_of(rest, {ride("G2", 10)})), "/total/amount"), "3000");
  EXPECT_EQ(at(change(order, change_of(last, {ride("G2", 10)})), "/total/amount"), "0");
}

// G11 and G12 both follow G1, and the planner prefers the first.
TEST_F(ticket_actions_api, a_wheelchair_user_is_offered_the_route_that_has_room) {
  auto const order = book({ride("G2"), ride("G13")}, {person(with_extra("wheelchair"))});
  book({ride("G11")}, {person(with_extra("wheelchair"))});
  cancel("G2");
  auto const routes = get(alternatives_path(order) + "?date=2026-11-23");
  EXPECT_EQ(each_of(routes, "/alternatives", "/legs/1/service"), "G12");
}

}  // namespace
}  // namespace chepiao::test::ticket_actions_tests
