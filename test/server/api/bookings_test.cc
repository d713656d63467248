#include "test/server/api/booking_shop.h"

namespace chepiao::test::bookings_tests {
namespace {

class bookings : public booking_shop {
 protected:
  std::string refund_fee(value const& order, std::string_view number = "") {
    return at(
        post(order_path(order) + "/refund-quotes", {{"ticket_ids", tickets_of(order, number)}}),
        "/fee/amount");
  }
  value first_alternative(value const& order) {
    return get(alternatives_path(order)).at("alternatives").at(0);
  }
  value take(value const& order, value const& route) {
    return change(order, route.at("change").as_object());
  }
};

TEST_F(bookings, keep_their_reference_through_changes_restarts_and_time) {
  auto const first = buy({ride("G1"), ride("G31", 3)});
  auto const second = change(first, change_of(tickets_of(first, "G1"), {ride("G2", 1, "first")}));
  EXPECT_EQ(first.at("booking_reference"), first.at("reference"));
  EXPECT_EQ(second.at("booking_reference"), first.at("reference"));
  EXPECT_EQ(second.at("booking_id"), first.at("order_id"));
  auto const booking = get(booking_path(first));
  expect_schema(booking, "Booking");
  EXPECT_EQ(each_of(booking, "/journeys", "/legs/0/service"), "G2 G31");
  EXPECT_EQ(each_of(booking, "/money/history", "/total/amount"), "2000 600");
  EXPECT_EQ(get(booking_path(second)), booking);

  world.restart();
  EXPECT_EQ(get("bookings/" + at(second, "/order_id")), booking);
  world.advance(std::chrono::days{20});
  buyer = world.sign_in("buyer");
  auto later = get(booking_path(second));
  EXPECT_EQ(each_of(later, "/actions", "/refund/allowed"), "false false");
  EXPECT_EQ(each_of(booking, "/journeys", "/progress"), "not_begun not_begun");
  EXPECT_EQ(each_of(later, "/journeys", "/progress"), "arrived arrived");
  later.at("actions") = booking.at("actions");
  for (auto& journey : later.at("journeys").as_array()) {
    journey.at("progress") = "not_begun";
  }
  EXPECT_EQ(later, booking);
  EXPECT_EQ(
      refusal_of("POST", booking_path(first) + "/refunds", {{"ticket_ids", tickets_of(second)}}),
      "not_refundable");
}

TEST_F(bookings, show_a_cancellation_after_the_first_passenger_changed_away) {
  auto const order = buy({ride("G1")}, 2);
  auto first = tickets_of(order);
  first.pop_back();
  change(order, change_of(first, {ride("G2")}));
  cancel("G1");
  EXPECT_EQ(at(get(booking_path(order)), "/orders/0/legs/0/status"), "cancelled");
}

TEST_F(bookings, are_listed_once_as_upcoming_or_past) {
  auto const changed = buy({ride("G1"), ride("G31", 3)});
  change(changed, change_of(tickets_of(changed, "G1"), {ride("G2")}));
  auto const moved = buy({ride("G1")});
  change(moved, change_of(tickets_of(moved), {ride("G1", 2)}));
  auto const page = get("bookings?limit=1");
  EXPECT_EQ(each_of(page, "/bookings", "/reference"), at(changed, "/reference"));
  auto const rest = get("bookings?cursor=" + at(page, "/next_cursor"));
  EXPECT_EQ(each_of(rest, "/bookings", "/reference"), at(moved, "/reference"));
  EXPECT_EQ(at(get("bookings?when=past"), "/bookings"), "[]");
  world.advance(std::chrono::days{3});
  buyer = world.sign_in("buyer");
  EXPECT_EQ(each_of(get("bookings?when=past"), "/bookings", "/reference"), at(moved, "/reference"));
  EXPECT_EQ(refusal_of("GET", "bookings?cursor=x"), "invalid_field");
}

TEST_F(bookings, refund_tickets_of_several_orders_once_and_as_quoted) {
  auto const first = buy({ride("G1"), ride("G11")});
  auto const second = change(first, change_of(tickets_of(first, "G11"), {ride("G12")}));
  auto tickets = tickets_of(first, "G1");
  tickets.push_back(tickets_of(second).at(0));
  auto const path = booking_path(first);
  auto const quote = post(path + "/refund-quotes", {{"ticket_ids", tickets}});
  EXPECT_EQ(each_of(quote, "/tickets", "/ticket_ids/0"), each_of(tickets, "", ""));
  EXPECT_EQ(refusal_of("POST", path + "/refunds",
                       {{"ticket_ids", tickets_of(second)}, {"quote", quote.at("quote")}}),
            "quote_invalid");

  auto const body =
      boost::json::serialize(object{{"ticket_ids", tickets}, {"quote", quote.at("quote")}});
  auto const refund = [&] {
    return world.connect().post("/api/v1/" + path + "/refunds", body, as(buyer, "once"));
  };
  EXPECT_EQ(refund().status, 200);
  EXPECT_EQ(refund().header("idempotency-replayed"), "true");
  auto const booking = get(path);
  EXPECT_EQ(at(booking, "/journeys"), "[]");
  EXPECT_EQ(booking.at_pointer("/money/refunded"), quote.at("to_return"));
  EXPECT_EQ(booking.at_pointer("/money/fees"), quote.at("fee"));
}

TEST_F(bookings, offer_a_whole_new_route_for_a_missed_connection) {
  auto const order = buy({ride("G1"), ride("G11"), ride("G21")}, 2);
  delay("G1", 40);
  auto const broken = get(booking_path(order));
  expect_schema(broken, "Booking");
  EXPECT_EQ(at(broken, "/journeys/0/status"), "broken");
  EXPECT_EQ(each_of(broken, "/journeys/0/legs", "/state"), "valid missed unreachable");
  EXPECT_EQ(broken.at_pointer("/journeys/0/passengers/1/ticket_ids").as_array().size(), 3U);
  EXPECT_EQ(at(broken, "/journeys/0/remedies/refund/amount/amount"), "6000");
  EXPECT_EQ(at(broken, "/orders/0/legs/1/alternative"), "absent") << "G12 alone would miss G21";
  EXPECT_EQ(refund_fee(order, "G21"), "0");
  EXPECT_EQ(refund_fee(order), "0");

  auto const routes = get(alternatives_path(order));
  expect_schema(routes, "JourneyAlternatives");
  for (auto const& each : routes.at("alternatives").as_array()) {
    auto const quote = post(booking_path(order) + "/change-quotes", each.at("change").as_object());
    EXPECT_EQ(quote.at("to_pay"), each.at("to_pay"));
    EXPECT_EQ(at(each, "/fee/amount"), "0");
    EXPECT_TRUE(at(each, "/legs/0/ticket_ids") == "[]" ||
                at(each, "/legs/1/departs_at").starts_with("2026-11-23"))
        << "a day's wait after the late train";
  }
  auto const& best = routes.at("alternatives").at(0);
  EXPECT_EQ(each_of(best, "/legs", "/service"), "G1 G12 G22");
  EXPECT_EQ(each_of(take(order, best), "/legs", "/service"), "G12 G22");
  auto const mended = get(booking_path(order));
  EXPECT_EQ(each_of(mended, "/journeys/0/legs", "/state"), "valid valid valid");
  EXPECT_EQ(at(mended, "/money/paid/amount"), "6000");
}

TEST_F(bookings, offer_overtaken_trains_and_put_the_closest_route_first) {
  auto const order = buy({ride("G42")});  // 09:00 to 09:30
  cancel("G42");
  auto const first_trains = [&] {
    return each_of(get(alternatives_path(order) + "?date=2026-11-23"), "/alternatives",
                   "/legs/0/service");
  };
  // They arrive at 11:30, 11:40, 13:50, 13:30 after a change, and 07:30.
  EXPECT_EQ(first_trains(), "G44 G43 G47 G45 G41");
  buy({ride("G43")});
  cancel("G47");
  EXPECT_EQ(first_trains(), "G44 G45 G41") << "neither a full train nor a cancelled one";
}

TEST_F(bookings, let_support_cancel_the_unpaid_change_that_it_started) {
  auto const order = buy({ride("G1")});
  staff = world.hire("helper", {.username = {}, .role = "support"});
  auto const held = staff_post(booking_path(order) + "/changes",
                               change_of(tickets_of(order), {ride("G2", 1, "first")}))
                        .at("order");
  EXPECT_EQ(at(held, "/status"), "RESERVED");
  EXPECT_EQ(at(staff_post("counter/" + order_path(held) + "/cancel"), "/status"), "CANCELLED");
  EXPECT_EQ(each_of(get(booking_path(order)), "/journeys/0/legs", "/service"), "G1");
}

TEST_F(bookings, keep_their_seats_on_a_full_last_train) {
  auto const order = buy({ride("G1"), ride("G11"), ride("G22")}, 2);
  delay("G1", 40);
  auto const best = first_alternative(order);
  EXPECT_EQ(each_of(best, "/legs", "/service"), "G1 G12 G22");
  EXPECT_EQ(take(order, best).at_pointer("/replaces/ticket_ids").as_array(),
            tickets_of(order, "G11"));
}

TEST_F(bookings, offer_their_own_class_while_it_has_seats_and_no_full_train) {
  auto const order = buy({ride("G1"), ride("G11", 1, "first")});
  delay("G1", 40);
  EXPECT_EQ(each_of(first_alternative(order), "/legs", "/class"), "second first");
  buy({ride("G12", 1, "first")});
  EXPECT_EQ(each_of(first_alternative(order), "/legs", "/class"), "second second");
  buy({ride("G12")}, 5);
  buy({ride("G12")}, 4);
  EXPECT_EQ(each_of(first_alternative(order), "/legs", "/service"), "G1 G13");
}

TEST_F(bookings, are_rerouted_on_the_way_and_watched_afterwards) {
  auto const order = buy({ride("G1"), ride("G11")});
  delay("G1", 40);
  world.advance(std::chrono::minutes{26 * 60 + 30});  // 08:56, on board
  buyer = world.sign_in("buyer");
  staff = world.sign_in("staff");
  auto const best = first_alternative(order);
  EXPECT_EQ(each_of(best, "/legs", "/service"), "G12");
  auto const rerouted = take(order, best);
  delay("G1", 100);
  EXPECT_EQ(refund_fee(rerouted), "0");
}

TEST_F(bookings, rebook_a_cancelled_train_or_are_refunded_with_the_return) {
  auto const goes = buy({ride("G1"), ride("G13")});
  auto const stays = buy({ride("G1"), ride("G11"), ride("G31", 2)});
  cancel("G1");
  EXPECT_EQ(refund_fee(stays, "G11"), "0");
  auto const offer = get(booking_path(stays)).at_pointer("/journeys/0/remedies/refund_with_return");
  EXPECT_EQ(at(offer, "/amount/amount"), "2000");
  post(booking_path(stays) + "/refunds", {{"ticket_ids", offer.at("ticket_ids")}});
  EXPECT_EQ(at(get(booking_path(stays)), "/money/refunded/amount"), "3000");

  auto const best = first_alternative(goes);
  EXPECT_EQ(at(best, "/to_pay/amount"), "1000") << "what the cancellation gave back";
  expect_schema(post(booking_path(goes) + "/change-quotes", best.at("change").as_object()),
                "Quote");
  expect_schema(take(goes, best), "Order");
  EXPECT_EQ(each_of(get(booking_path(goes)), "/journeys/0/legs", "/service"), "G2 G13");
}

TEST_F(bookings, refuse_what_cannot_be_travelled) {
  auto const order = buy({ride("G1"), ride("G11"), ride("G31")});
  auto later = ride("G2");
  later["ticket_ids"] = tickets_of(order, "G1");
  EXPECT_EQ(refusal_of("POST", order_path(order) + "/change-quotes", later), "connection_broken");
  auto const after_return = get(alternatives_path(order) + "?date=2026-11-25");
  EXPECT_EQ(at(after_return, "/alternatives"), "[]");
  EXPECT_EQ(at(after_return, "/refusal/code"), "return_before_outward");
  delay("G1", 45);
  EXPECT_EQ(refusal_of("POST", "orders", purchase({ride("G1"), ride("G11")})), "connection_broken");
}

TEST_F(bookings, name_the_return_that_a_new_route_overlaps) {
  auto const order = buy({ride("G1"), ride("G32")});
  cancel("G1");
  for (auto const* const query : {"", "?date=2026-11-23"}) {
    EXPECT_EQ(at(get(alternatives_path(order) + query), "/refusal/code"), "return_before_outward");
  }
}

TEST_F(bookings, change_to_another_day_place_and_seat_with_their_discount) {
  staff_post("promo-codes", {{"code", "HALF"}, {"percent_off", 50}});
  auto wanted = purchase({ride("G1", 5), ride("G11", 5)});
  wanted["promo_code"] = "HALF";
  auto const order = pay(post("orders", wanted));
  auto const route =
      get(alternatives_path(order) + "?date=2026-11-28&to=Dton").at("alternatives").at(0);
  EXPECT_EQ(each_of(route, "/legs", "/service"), "G1 G11 G21");
  EXPECT_EQ(at(route, "/discount/amount"), "1500");
  auto body = route.at("change").as_object();
  body.erase("quote");
  body["legs"].at(2).as_object()["seats"] = boost::json::parse(R"([{"coach":"01","seat":"02B"}])");
  EXPECT_EQ(at(post(booking_path(order) + "/change-quotes", body), "/promo_code"), "HALF");
  EXPECT_EQ(at(change(order, body), "/tickets/2/seat"), "02B");
}

TEST_F(bookings, need_an_admission_for_every_new_leg) {
  auto const order = buy({ride("G1"), ride("G11")});
  world.announce_sale();
  auto const body = change_of(tickets_of(order), {ride("G1", 9), ride("G12", 9)});
  EXPECT_EQ(refusal_of("POST", booking_path(order) + "/changes", body), "waiting_room");
  buyer = staff;
  EXPECT_EQ(refusal_of("POST", "admin/" + booking_path(order) + "/changes", body), "waiting_room");
}

TEST_F(bookings, name_what_is_wrong_with_a_request) {
  auto const order = buy({ride("G1")});
  auto const path = booking_path(order);
  EXPECT_EQ(refusal_of("GET", "bookings/00000000"), "unknown_order");
  EXPECT_EQ(refusal_of("GET", "bookings/%E8%BD%A6"), "unknown_order");
  EXPECT_EQ(refusal_of("GET", path + "/journeys/x/alternatives"), "unknown_ticket");
  EXPECT_EQ(refusal_of("GET", alternatives_path(order) + "?date=2020-01-01"), "past_date");
  EXPECT_EQ(refusal_of("GET", alternatives_path(order) + "?date=2030-01-01"), "not_on_sale");
  EXPECT_EQ(refusal_of("GET", alternatives_path(order) + "?to=Nowhere"), "unknown_station");
  EXPECT_EQ(at(get(alternatives_path(order) + "?to=Aton"), "/alternatives"), "[]");
  EXPECT_EQ(refusal_of("POST", path + "/refunds", {{"ticket_ids", list{}}}), "invalid_field");
  auto const body = change_of(tickets_of(order), {ride("G2"), ride("G13", 1, "roof")});
  EXPECT_EQ(text_at(send("POST", path + "/changes", body, buyer), "/field"), "legs[1].class");
  buyer = world.sign_up("stranger");
  EXPECT_EQ(refusal_of("GET", path), "unknown_order");
}

TEST_F(bookings, are_rerouted_and_refunded_in_cash_by_staff) {
  auto const order = sell_for_cash({ride("G1"), ride("G11")});
  delay("G1", 40);
  buyer = staff;
  auto const path = booking_path(order);
  auto const route = get("admin/" + alternatives_path(order)).at("alternatives").at(0);
  auto const rerouted = staff_post(path + "/changes", route.at("change").as_object()).at("order");
  delay("G1", 100);
  auto const journey = get("admin/" + booking_path(rerouted)).at("journeys").at(0);
  EXPECT_EQ(at(journey, "/passengers/0/name"), "B*** S****");
  auto const refund = staff_post(
      path + "/refunds", {{"ticket_ids", journey.at_pointer("/remedies/refund/ticket_ids")}});
  EXPECT_EQ(at(refund, "/cash_paid_out/amount"), "2000");
  auto const log = boost::json::serialize(get("admin/logbook"));
  EXPECT_TRUE(log.contains(path + "/refunds") && !log.contains("Smith")) << log;

  auto const own = buy({ride("G2")});
  EXPECT_EQ(refusal_of("POST", "admin/" + booking_path(own) + "/refunds",
                       {{"ticket_ids", tickets_of(own)}}),
            "own_order");
}

}  // namespace
}  // namespace chepiao::test::bookings_tests
