#include <algorithm>
#include <chrono>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "identity/accounts/access_book.h"
#include "notify/outbox/letter_text.h"
#include "test/server/api/booking_shop.h"

// Dora drives G1 every day. It leaves tomorrow at 08:00, in less than 24 hours.

namespace chepiao::test::driver_tests {
namespace {

using std::chrono::hours;

class driver : public booking_shop {
 protected:
  static sale_limits without_documents() {
    auto out = shop::generous();
    out.identity_documents = sale_limits::identity_rule::optional;
    return out;
  }
  static small_world with_pass() {
    auto out = network();
    out.products = product_book::parse(R"([[product]]
code = "one"
kind = "pass"
name_en = "One trip"
amount = 800
rides = 1
valid_days = 30

[[product]]
code = "hop"
kind = "pass"
name_en = "Hop on"
amount = 1500
rides = 2
valid_days = 30
without_reservation = true)",
                                       "products.toml");
    out.products.bind(out.schedule, out.prices);
    return out;
  }
  explicit driver(sale_limits const& limits = without_documents())
      : booking_shop{limits, with_pass()} {
    world.advance(hours{2});
    accepted(assign(g1, {{"every_day", list{"dora"}}}));
  }

  http_response assign(std::string const& id, object const& body) {
    return send("PUT", "admin/departures/" + id + "/drivers", body, staff);
  }
  std::string own(std::string const& rest = "") const {
    return "admin/driver/departures/" + g1 + rest;
  }
  value shown() { return accepted(send("GET", own(), {}, dora)); }
  std::string departures_of(std::string const& token) {
    return each_of(accepted(send("GET", "admin/driver/departures", {}, token)), "/departures",
                   "/departure_id");
  }
  static std::string outcome_of(http_response const& response) {
    return response.status < 300 ? "ok" : text_at(response, "/code");
  }
  std::string mark(value const& order, char const* action) {
    return outcome_of(send("POST", "admin/driver/boarding-marks",
                           {{"ticket_id", tickets_of(order).at(0)}, {"action", action}}, dora));
  }
  std::string mark_offline(value const& order, char const* action, instant done_at) {
    return outcome_of(send("POST", "admin/driver/boarding-marks",
                           {{"ticket_id", tickets_of(order).at(0)},
                            {"action", action},
                            {"seen_at", to_rfc3339(done_at, seconds{0})}},
                           dora));
  }
  value timeline(value const& order) { return office("admin/" + order_path(order) + "/timeline"); }
  object barcode(value const& order) {
    return {{"barcode", world.seal().seal(ticket_claims{
                            .ticket = *parse_ticket_id(at(order, "/tickets/0/ticket_id")),
                            .departure = *parse_departure_id(at(order, "/tickets/0/departure_id")),
                            .service = "G1",
                            .from = "Aton",
                            .to = "Bton",
                            .place_class = "second",
                            .coach = "01",
                            .label = "01A"})}};
  }
  static object sale(int people, char const* tender = "cash", char const* type = "adult") {
    auto const party = list(static_cast<std::size_t>(people), object{{"type", type}});
    return {{"ride",
             object{{"from", "Aton"}, {"to", "Bton"}, {"class", "second"}, {"passengers", party}}},
            {"total", people * 1000},
            {"tender", tender}};
  }
  http_response sell(object const& body) { return send("POST", own("/sales"), body, dora); }
  http_response with_key(std::string const& path, object const& body) {
    return world.connect().post("/api/v1/" + own(path), boost::json::serialize(body),
                                as(dora, path));
  }
  std::string open_shift() {
    return "admin/shifts/" +
           at(accepted(send("POST", "admin/shifts", {{"opening_float", 0}}, dora)), "/shift_id");
  }
  value office(std::string const& path) { return accepted(send("GET", path, {}, staff)); }
  void go_to_departure_plus(std::chrono::minutes later) {
    auto const departs =
        trains.schedule.departs_at(trains.service_called("G1"), parse_departure_id(g1)->day, {});
    world.advance(departs + later - world.time.now());
    dora = world.sign_in("dora");
    staff = world.sign_in("staff");
    buyer = world.sign_in("buyer");
  }

  value sold_pass(char const* product) {
    auto const holder = boost::json::parse(passenger(900 + passes_sold++));
    auto pass = staff_post("counter/card-orders",
                           {{"card", object{{"product", product}, {"holder", holder}}}});
    staff_post(order_path(pass) + "/payments", {{"method", "counter"}});
    return pass;
  }
  object pass_ride(value const& pass) {
    return {{"barcode", world.seal().seal_pass(*parse_order_id(at(pass, "/order_id")))},
            {"from", "Aton"},
            {"to", "Bton"},
            {"class", "second"},
            {"seen_at", to_rfc3339(world.time.now(), seconds{0})}};
  }
  std::string admit(object const& body) {
    return outcome_of(send("POST", own("/pass-rides"), body, dora));
  }
  std::string shift_g1() {
    return at(
        staff_post("departures/" + g1 + "/shift", {{"departs_at", "2026-11-23T08:20:00+08:00"}}),
        "/departure_id");
  }

  int passes_sold = 0;
  std::string g1 = at(ride("G1"), "/departure_id");
  std::string dora = world.hire("dora", {.username = {}, .role = "driver"});
  std::string emil = world.hire("emil", {.username = {}, .role = "driver"});
};

TEST_F(driver, of_one_day_replaces_the_regular_one) {
  auto const next_day = departure(0, 2);
  EXPECT_EQ(departures_of(emil), "");
  auto const assigned = accepted(assign(g1, {{"this_day", list{"emil"}}}));
  EXPECT_EQ(at(assigned, "/every_day"), R"(["dora"])");
  EXPECT_EQ(at(assigned, "/candidates"), R"(["dora","emil","staff"])");
  world.restart();
  EXPECT_EQ(departures_of(emil), g1);
  EXPECT_FALSE(departures_of(dora).contains(g1));
  EXPECT_TRUE(departures_of(dora).contains(next_day));
  accepted(assign(g1, {{"this_day", list{}}}));
  EXPECT_TRUE(departures_of(dora).contains(g1));
  EXPECT_EQ(outcome_of(assign(g1, {{"this_day", list{"buyer"}}})), "not_a_driver");
  EXPECT_EQ(outcome_of(assign(g1, {{"every_day", list{"nobody"}}})), "not_a_driver");
}

TEST_F(driver, keeps_a_departure_that_gets_another_id) {
  accepted(assign(g1, {{"this_day", list{"emil"}}}));
  auto const moved =
      staff_post("departures/" + g1 + "/shift", {{"departs_at", "2026-11-23T08:20:00+08:00"}});
  ASSERT_NE(at(moved, "/departure_id"), g1);
  EXPECT_EQ(departures_of(emil), at(moved, "/departure_id"));
}

TEST_F(driver, can_do_nothing_on_the_departure_of_another) {
  auto const order = buy({ride("G1")});
  accepted(assign(g1, {{"this_day", list{"emil"}}}));
  EXPECT_EQ(outcome_of(send("GET", own(), {}, dora)), "not_assigned");
  for (auto const& [path, body] : std::vector<std::pair<std::string, object>>{
           {"/checkins", barcode(order)},
           {"/delay", {{"minutes", 5}}},
           {"/quotes", sale(1).at("ride").as_object()},
           {"/sales", sale(1)},
           {"/payouts", {{"order_id", order.at("order_id")}}},
           {"/voids", {{"order_id", order.at("order_id")}}}}) {
    EXPECT_EQ(outcome_of(with_key(path, body)), "not_assigned") << path;
  }
  for (auto const* const action : {"check_in", "undo_check_in", "no_show", "undo_no_show"}) {
    EXPECT_EQ(mark(order, action), "not_assigned") << action;
  }
}

TEST_F(driver, sees_names_from_a_week_ahead_until_check_in_ends) {
  auto const order = buy({ride("G1")});
  auto const run = shown();
  expect_schema(run, "DriverDeparture");
  EXPECT_EQ(at(run, "/passengers/0/name"), at(order, "/tickets/0/passenger/name"));
  EXPECT_EQ(at(run, "/passengers/0/reference"), at(order, "/reference"));
  EXPECT_EQ(each_of(run, "/passenger_types", "/code"), "adult child");
  EXPECT_EQ(at(run, "/closes_at"), "2026-11-23T14:30:00+08:00");
  EXPECT_EQ(outcome_of(send("GET", "admin/driver/departures/" + departure(0, 8), {}, dora)),
            "not_assigned");
  go_to_departure_plus(hours{7});
  EXPECT_EQ(outcome_of(send("GET", own(), {}, dora)), "not_assigned");
  EXPECT_FALSE(departures_of(dora).contains(g1));
}

TEST_F(driver, scans_checks_in_by_name_and_undoes_it) {
  auto const order = buy({ride("G1")});
  EXPECT_EQ(outcome_of(send("POST", own("/checkins"), barcode(buy({ride("G2")})), dora)),
            "other_departure");
  accepted(with_key("/checkins", barcode(order)));
  EXPECT_EQ(mark(order, "check_in"), "already_checked_in");
  EXPECT_EQ(mark(order, "undo_check_in"), "ok");
  world.restart();
  EXPECT_EQ(at(shown(), "/passengers/0/ticket/checked_in"), "false");
  EXPECT_EQ(at(office("admin/departures/" + g1 + "/chart"), "/tickets/0/status"), "sold");
  EXPECT_EQ(mark(order, "check_in"), "ok");
  EXPECT_EQ(refusal_of("POST", order_path(order) + "/refunds"), "already_checked_in");
  EXPECT_EQ(mark(order, "undo_check_in"), "ok");
  EXPECT_EQ(mark(order, "undo_check_in"), "ok");
  post(order_path(order) + "/refunds", {});
  EXPECT_EQ(mark(order, "check_in"), "already_refunded");
}

TEST_F(driver, cannot_undo_a_check_in_without_end) {
  auto const order = buy({ride("G1")});
  auto last = std::string{"ok"};
  for (auto round = 0; round < 130 && last == "ok"; ++round) {
    ASSERT_EQ(mark(order, "check_in"), "ok");
    last = mark(order, "undo_check_in");
  }
  EXPECT_EQ(last, "check_in_closed");
}

TEST_F(driver, cannot_undo_the_check_in_of_their_own_ticket) {
  buyer = dora;
  auto const order = buy({ride("G1")});
  EXPECT_EQ(mark(order, "check_in"), "ok");
  EXPECT_EQ(mark(order, "undo_check_in"), "own_order");
}

TEST_F(driver, marks_a_no_show_for_the_office_until_the_passenger_comes) {
  auto const order = buy({ride("G1")});
  auto const in_office = [&] {
    return at(office("admin/departures/" + g1 + "/chart"), "/tickets/0/no_show");
  };
  EXPECT_EQ(mark(order, "no_show"), "ok");
  EXPECT_EQ(in_office(), "true");
  EXPECT_EQ(at(shown(), "/passengers/0/no_show"), "true");
  EXPECT_EQ(mark(order, "undo_no_show"), "ok");
  EXPECT_EQ(in_office(), "absent");
  EXPECT_EQ(mark(order, "no_show"), "ok");
  accepted(with_key("/checkins", barcode(order)));
  EXPECT_EQ(in_office(), "absent");
  EXPECT_EQ(mark(order, "no_show"), "already_checked_in");
}

TEST_F(driver, sells_after_online_sales_have_ended) {
  go_to_departure_plus(std::chrono::minutes{5});
  EXPECT_EQ(refusal_of("POST", "orders", purchase({ride("G1")})), "departed");
  EXPECT_EQ(outcome_of(sell(sale(1))), "driver_shift_required");
  auto const shift = open_shift();
  EXPECT_EQ(text_at(with_key("/quotes", sale(2).at("ride").as_object()), "/total/amount"), "2000");
  auto const sold = accepted(sell(sale(2)));
  expect_schema(sold, "Order");
  EXPECT_EQ(each_of(sold, "/tickets", "/checked_in"), "true true");
  go_to_departure_plus(hours{1});
  EXPECT_EQ(outcome_of(sell(sale(1))), "departed");
  EXPECT_EQ(outcome_of(with_key("/delay", {{"minutes", 60}})), "ok");
  EXPECT_EQ(at(shown(), "/stops/0/expected_at"), "2026-11-23T09:00:00+08:00");
  accepted(sell(sale(1, "card")));
  EXPECT_EQ(at(office(shift), "/expected/amount"), "2000");
  EXPECT_EQ(at(office(shift), "/tenders/0/expected/amount"), "1000");
}

TEST_F(driver, reports_delays_only_from_three_hours_before_departure) {
  go_to_departure_plus(-std::chrono::minutes{181});
  EXPECT_EQ(outcome_of(send("POST", own("/delay"), {{"minutes", 60}}, dora)),
            "delay_report_too_early");
  go_to_departure_plus(-hours{3});
  EXPECT_EQ(outcome_of(send("POST", own("/delay"), {{"minutes", 60}}, dora)), "ok");
}

TEST_F(driver, cannot_make_their_own_ticket_refundable_by_a_delay) {
  go_to_departure_plus(-hours{2});
  auto const report = [&](int minutes) {
    return outcome_of(send("POST", own("/delay"), {{"minutes", minutes}}, dora));
  };
  buy({ride("G1")});
  EXPECT_EQ(report(5), "ok") << "somebody else's ticket";
  auto const order = order_path(accepted(send("POST", "orders", purchase({ride("G1")}), dora)));
  EXPECT_EQ(report(60), "driver_has_ticket") << "held";
  accepted(send("POST", order + "/payments", {{"method", "sandbox"}}, dora));
  EXPECT_EQ(report(60), "driver_has_ticket") << "paid";
  EXPECT_EQ(report(0), "ok");
  EXPECT_EQ(at(accepted(send("POST", order + "/refunds", {}, dora)), "/refunded/amount"), "800");
}

TEST_F(driver, sells_the_last_seats_once_however_often_the_response_is_lost) {
  buy({ride("G1")}, 5);
  auto const shift = open_shift();
  auto const first = accepted(with_key("/sales", sale(4)));
  EXPECT_EQ(outcome_of(sell(sale(1))), "sold_out");
  EXPECT_EQ(accepted(with_key("/sales", sale(4))), first);
  EXPECT_EQ(outcome_of(with_key("/sales", sale(4, "card"))), "idempotency_key_reused");
  EXPECT_EQ(
      text_at(send("POST", shift + "/close", {{"counted", 4000}}, dora), "/difference/amount"),
      "0");
  world.restart();
  EXPECT_EQ(accepted(with_key("/sales", sale(4))), first);
  EXPECT_EQ(each_of(office("admin/shifts"), "/shifts", "/status"), "closed");
}

TEST_F(driver, repeats_a_sale_whose_tender_was_removed_since) {
  open_shift();
  auto const first = accepted(with_key("/sales", sale(1, "card")));
  accepted(send("PUT", "admin/counter/tenders", {{"tenders", boost::json::array{}}}, staff));
  EXPECT_EQ(accepted(with_key("/sales", sale(1, "card"))), first);
  EXPECT_EQ(outcome_of(sell(sale(1, "card"))), "unknown_tender");
}

TEST_F(driver, holds_nothing_for_a_sale_that_is_refused) {
  open_shift();
  auto cheaper = sale(1);
  cheaper["total"] = 999;
  EXPECT_EQ(outcome_of(sell(cheaper)), "quote_outdated");
  EXPECT_EQ(outcome_of(sell(sale(1, "shells"))), "unknown_tender");
  EXPECT_EQ(outcome_of(sell(sale(1, "cash", "student"))), "document_required");
  EXPECT_EQ(outcome_of(sell(sale(1, "cash", "dog"))), "invalid_field");
  EXPECT_EQ(outcome_of(sell(sale(6))), "too_many_passengers");
  EXPECT_EQ(at(office("admin/departures/" + g1), "/tickets"), "0");
  g1 = departure(0, 2);
  EXPECT_EQ(outcome_of(sell(sale(1))), "on_board_sale_too_early");
}

TEST_F(driver, voids_only_their_own_recent_sale) {
  auto const online = buy({ride("G1")});
  go_to_departure_plus(std::chrono::minutes{5});
  auto const shift = open_shift();
  auto const named = [](value const& order) { return object{{"order_id", order.at("order_id")}}; };
  auto const mistaken = accepted(sell(sale(2)));
  EXPECT_EQ(each_of(shown(), "/voidable_sales", "/order_id"), at(mistaken, "/order_id"));
  EXPECT_EQ(text_at(with_key("/voids", named(mistaken)), "/status"), "REFUNDED");
  EXPECT_EQ(text_at(with_key("/voids", named(mistaken)), "/status"), "REFUNDED");
  EXPECT_EQ(at(office(shift), "/expected/amount"), "0");

  EXPECT_EQ(mark(online, "check_in"), "ok");
  EXPECT_EQ(outcome_of(send("POST", own("/voids"), named(online), dora)), "not_own_sale");
  auto const kept = accepted(sell(sale(1)));
  world.advance(hours{2});
  EXPECT_EQ(outcome_of(send("POST", own("/voids"), named(kept), dora)), "void_too_late");
  EXPECT_EQ(each_of(shown(), "/passengers", "/ticket/checked_in"), "true true");
  EXPECT_EQ(at(shown(), "/voidable_sales"), "[]");
}

TEST_F(driver, keeps_the_check_ins_of_a_void_that_is_refused) {
  open_shift();
  auto const first = accepted(sell(sale(1)));
  auto const second = accepted(sell(sale(2)));
  accepted(with_key("/voids", {{"order_id", first.at("order_id")}}));
  EXPECT_EQ(outcome_of(with_key("/voids", {{"order_id", second.at("order_id")}})),
            "idempotency_key_reused");
  EXPECT_EQ(each_of(shown(), "/passengers", "/ticket/checked_in"), "true true");
}

TEST_F(driver, uploads_what_they_did_before_they_were_replaced) {
  auto const order = buy({ride("G1")});
  auto const boarded = world.time.now();
  world.advance(seconds{60});
  accepted(assign(g1, {{"this_day", list{"emil"}}}));
  world.advance(seconds{60});
  accepted(assign(g1, {{"every_day", list{}}}));
  EXPECT_EQ(mark_offline(order, "check_in", world.time.now()), "not_assigned");
  for (auto const* const action : {"check_in", "undo_check_in", "no_show"}) {
    EXPECT_EQ(mark_offline(order, action, instant{}), "not_assigned") << action;
    EXPECT_EQ(mark_offline(order, action, boarded - hours{24}), "not_assigned") << action;
  }
  EXPECT_EQ(mark_offline(order, "check_in", boarded), "ok");
  EXPECT_EQ(mark_offline(buy({ride("G2")}), "check_in", boarded), "not_assigned");
}

TEST_F(driver, cannot_erase_a_newer_check_in_with_a_late_undo) {
  auto const order = buy({ride("G1")});
  auto const undone = world.time.now();
  world.advance(seconds{60});
  EXPECT_EQ(mark(order, "check_in"), "ok");
  EXPECT_EQ(mark_offline(order, "undo_check_in", undone), "newer_check_in");
  EXPECT_EQ(at(shown(), "/passengers/0/ticket/checked_in"), "true");
  EXPECT_EQ(mark_offline(order, "undo_check_in", world.time.now()), "ok");
  EXPECT_EQ(at(shown(), "/passengers/0/ticket/checked_in"), "false");
}

TEST_F(driver, reports_a_passenger_who_boarded_and_then_changed_the_ticket) {
  auto const order = buy({ride("G1")});
  auto const boarded = world.time.now();
  change(order, change_of(tickets_of(order), {ride("G2")}));
  EXPECT_EQ(mark_offline(order, "check_in", boarded), "already_refunded");
  EXPECT_EQ(mark_offline(order, "check_in", boarded), "already_refunded");
  EXPECT_TRUE(each_of(timeline(order), "/entries", "/kind").contains("check_in_refused"));
  EXPECT_EQ(
      each_of(office("admin/departures/" + g1 + "/drivers"), "/refused_check_ins", "/reference"),
      at(order, "/reference"));
}

TEST_F(driver, hands_back_their_own_sales_after_a_cancellation) {
  auto const at_counter = sell_for_cash({ride("G1")});
  auto const shift = open_shift();
  auto const sold = accepted(sell(sale(2)));
  cancel("G1");
  timeline(sold);  // waits for the read models
  auto const run = shown();
  expect_schema(run, "DriverDeparture");
  EXPECT_EQ(at(run, "/displaced/0/name"), "Beth Smith");
  EXPECT_EQ(each_of(run, "/displaced", "/checked_in"), "false true true");
  EXPECT_EQ(each_of(run, "/refunds_due", "/amount/amount"), "2000");
  auto const named = object{{"order_id", sold.at("order_id")}};
  EXPECT_EQ(text_at(with_key("/payouts", named), "/cash_paid_out/amount"), "2000");
  EXPECT_EQ(text_at(with_key("/payouts", named), "/cash_paid_out/amount"), "2000");
  EXPECT_EQ(text_at(send("POST", own("/payouts"), named, dora), "/cash_paid_out/amount"), "0");
  EXPECT_EQ(outcome_of(with_key("/payouts", {{"order_id", at_counter.at("order_id")}})),
            "unknown_order");
  EXPECT_EQ(at(office(shift), "/expected/amount"), "0");
  EXPECT_EQ(at(shown(), "/refunds_due"), "[]");
}

TEST_F(driver, takes_a_pass_without_a_reservation) {
  open_shift();
  auto body = sale(1);
  body["total"] = 0;
  auto& rider = body["ride"].at("passengers").at(0).as_object();
  for (auto const& holder :
       {boost::json::parse(passenger(1)), value(object{{"name", "Otto Ost"}, {"type", "adult"}})}) {
    auto const pass = staff_post("counter/card-orders",
                                 {{"card", object{{"product", "one"}, {"holder", holder}}}});
    staff_post(order_path(pass) + "/payments", {{"method", "counter"}});
    rider["pass"] = pass.at("reference");
    auto const quote = accepted(with_key("/quotes", body["ride"].as_object()));
    EXPECT_EQ(at(quote, "/passes/0/holder"), at(holder, "/name"));
    EXPECT_EQ(at(quote, "/passes/0/rides_left"), "1");
    EXPECT_EQ(at(accepted(sell(body)), "/tickets/0/checked_in"), "true");
    EXPECT_NE(outcome_of(sell(body)), "ok") << "its only ride is taken";
  }
  rider["pass"] = buy({ride("G2")}).at("reference");
  EXPECT_EQ(outcome_of(sell(body)), "unknown_pass");
}

TEST_F(driver, lists_only_the_passes_that_may_board_without_a_reservation) {
  auto const plain = sold_pass("one");
  EXPECT_EQ(at(shown(), "/pass_boarding"), "absent");
  EXPECT_EQ(admit(pass_ride(plain)), "pass_not_reserved");
  auto const pass = sold_pass("hop");
  auto const returned = sold_pass("hop");
  staff_post("counter/" + order_path(returned) + "/refunds", {});
  auto const run = shown();
  expect_schema(run, "DriverDeparture");
  EXPECT_EQ(each_of(run, "/pass_boarding/groups/0/passes", "/pass_id"), at(pass, "/order_id"));
  EXPECT_EQ(at(run, "/pass_boarding/groups/0/passes/0/rides_left"), "2");
  EXPECT_EQ(at(run, "/pass_boarding/groups/0/boards/0"), "0");
  EXPECT_EQ(at(run, "/pass_boarding/groups/0/alights/0"), "1");
  EXPECT_EQ(admit(pass_ride(returned)), "unknown_pass");
  auto forged = pass_ride(pass);
  forged["barcode"] = pass.at("reference");
  EXPECT_EQ(admit(forged), "ticket_invalid");
}

TEST_F(driver, records_the_ride_of_a_pass_once_and_hours_later) {
  auto const pass = sold_pass("hop");
  go_to_departure_plus(hours{0});
  auto const boarded = pass_ride(pass);
  go_to_departure_plus(hours{4});
  auto const recorded = accepted(with_key("/pass-rides", boarded));
  EXPECT_EQ(accepted(with_key("/pass-rides", boarded)), recorded);
  EXPECT_EQ(admit(boarded), "already_checked_in") << "from another phone";
  auto const run = shown();
  EXPECT_EQ(each_of(run, "/passengers", "/ticket/ticket_id"), at(recorded, "/ticket_id"));
  EXPECT_EQ(at(run, "/passengers/0/ticket/checked_in"), "true");
  EXPECT_EQ(at(run, "/pass_boarding/groups/0/passes/0/rides_left"), "1");
  EXPECT_EQ(outcome_of(sell(sale(1))), "driver_shift_required") << "it has opened no shift";
}

TEST_F(driver, has_the_credit_for_a_late_pass_ride_sent_to_the_buyer_of_the_pass) {
  auto scheme = office("admin/compensation/scheme").at("examples").at(2).at("scheme").as_object();
  ASSERT_EQ(scheme.at("automatic"), false);
  accepted(send("PUT", "admin/compensation/scheme", scheme, staff));
  auto const card = object{{"product", "hop"}, {"holder", boost::json::parse(passenger(900))}};
  auto const pass = staff_post("counter/card-orders",
                               {{"card", card}, {"email", "otto@example.org"}, {"language", "en"}});
  staff_post(order_path(pass) + "/payments", {{"method", "counter"}});
  go_to_departure_plus(hours{0});
  auto const ticket = at(accepted(with_key("/pass-rides", pass_ride(pass))), "/ticket_id");
  delay("G1", 45);
  go_to_departure_plus(hours{4});
  auto const mail_server = std::make_shared<outbound::test::patient_carrier>();
  world.backend().notify.post.use_mail(mail_server, {"Test railway", "tickets@example.org"});
  world.backend().compensations.review.run();

  auto const ride = to_text(parse_ticket_id(ticket).value().order);
  ASSERT_EQ(at(office("admin/bookings/" + ride + "/compensation"), "/paid/amount"), "375");
  auto email = outbound::mail{};
  while (email.about.kind != outbound::letter_kind::order_refunded) {
    email = mail_server->next({.is = outbound::receipt::outcome::taken, .said = "250 fine"});
  }
  EXPECT_EQ(email.to, "otto@example.org");
  auto const text = outbound::text_of(email.about, "Test railway").plain;
  EXPECT_TRUE(text.contains("your pass, booking " + at(pass, "/reference"))) << text;

  auto const& blocks = email.about.content.value().blocks;
  auto const block = [&](outbound::block_style style) {
    auto const found = std::ranges::find(blocks, style, &outbound::email_block::style);
    return found != blocks.end() ? *found : outbound::email_block{};
  };
  auto const code = block(outbound::block_style::highlight).text;
  EXPECT_EQ(at(post("voucher-balances", {{"code", code}}), "/balance/amount"), "375") << text;
  auto const link = block(outbound::block_style::button).detail;
  auto const opened = post("guest-orders", {{"token", link.substr(link.find('=') + 1)}});
  EXPECT_EQ(each_of(opened, "/orders", "/order_id"), at(pass, "/order_id"));
}

TEST_F(driver, gives_a_pass_no_seat_that_was_sold_meanwhile) {
  auto const boarded = pass_ride(sold_pass("hop"));
  auto const free = [&] { return std::stoi(at(shown(), "/pass_boarding/free/0/counts/0")); };
  open_shift();
  for (auto left = free(); left > 0; --left) {
    accepted(sell(sale(1)));
  }
  EXPECT_EQ(free(), 0);
  EXPECT_EQ(admit(boarded), "sold_out");
  EXPECT_EQ(at(shown(), "/pass_boarding/groups/0/passes/0/rides_left"), "2");
}

TEST_F(driver, repeats_and_uploads_under_an_id_that_was_replaced) {
  open_shift();
  auto const order = buy({ride("G1")});
  auto const sold = accepted(with_key("/sales", sale(1)));
  auto const moved = shift_g1();
  ASSERT_NE(moved, g1);
  EXPECT_EQ(at(accepted(with_key("/sales", sale(1))), "/order_id"), at(sold, "/order_id"));
  EXPECT_EQ(at(accepted(with_key("/checkins", barcode(order))), "/departure_id"), moved);
  accepted(with_key("/voids", {{"order_id", sold.at("order_id")}}));
  accepted(assign(moved, {{"this_day", list{"emil"}}}));
  EXPECT_EQ(outcome_of(sell(sale(1))), "not_assigned");
}

TEST_F(driver, shows_and_prints_the_tickets_of_their_own_sale_only) {
  open_shift();
  auto const sold = accepted(sell(sale(2)));
  auto const of = [&](value const& order, char const* what) {
    return send("GET", "admin/driver/" + order_path(order) + what, {}, dora);
  };
  auto const barcodes = accepted(of(sold, "/barcodes"));
  EXPECT_EQ(each_of(barcodes, "/tickets", "/ticket_id"), each_of(sold, "/tickets", "/ticket_id"));
  EXPECT_TRUE(at(barcodes, "/tickets/1/svg").contains("<svg"));
  EXPECT_TRUE(of(sold, "/tickets.pdf?lang=en").body.starts_with("%PDF"));
  auto const others = buy({ride("G1")});
  EXPECT_EQ(mark(others, "check_in"), "ok");
  EXPECT_EQ(outcome_of(of(others, "/barcodes")), "unknown_order");
  EXPECT_EQ(outcome_of(of(others, "/tickets.pdf")), "unknown_order");
  accepted(with_key("/voids", {{"order_id", sold.at("order_id")}}));
  EXPECT_EQ(at(accepted(of(sold, "/barcodes")), "/tickets"), "[]");
  EXPECT_EQ(outcome_of(of(sold, "/tickets.pdf")), "unknown_ticket");
}

TEST_F(driver, leaves_the_rest_of_a_party_their_remedies_for_a_delay) {
  auto const order = buy({ride("G1")}, 2);
  EXPECT_EQ(mark(order, "check_in"), "ok");
  EXPECT_EQ(at(get(booking_path(order)), "/journeys/1"), "absent");
  delay("G1", 90);
  EXPECT_EQ(at(get(booking_path(order)), "/journeys/1/remedies/refund/ticket_ids/0"),
            at(order, "/tickets/1/ticket_id"));
}

class driver_with_documents : public driver {
 protected:
  driver_with_documents() : driver{shop::generous()} {}
};

TEST_F(driver_with_documents, sells_nothing) {
  open_shift();
  EXPECT_EQ(at(shown(), "/passenger_types"), "[]");
  EXPECT_EQ(outcome_of(sell(sale(1))), "document_required");
}

TEST(driver_role, leaves_a_custom_role_of_that_name_as_it_was) {
  auto custom = role{.name = "driver", .title_zh = "Ours", .title_en = "Ours", .may = {}};
  custom.may.set(std::to_underlying(permission_of("checkIn")));
  auto const old_hand = grant{.number = 1, .holder = account_id{1}, .role = "driver"};
  auto const newcomer = grant{.number = 2, .holder = account_id{2}, .role = "driver_standard"};
  auto const upgraded = access_book{{custom}, {old_hand}};
  EXPECT_EQ(upgraded.permissions_of(old_hand.holder, {}), custom.may);
  EXPECT_EQ(upgraded.roles().at("driver_standard").may, permissions_of(standard_role::driver));
  auto const without_custom = access_book{{}, {newcomer}};
  EXPECT_TRUE(without_custom.may(newcomer.holder, permission_of("sellOnBoard"), {}, {}));
  EXPECT_FALSE(access_book{}.roles().contains("driver_standard"));
}

}  // namespace
}  // namespace chepiao::test::driver_tests
