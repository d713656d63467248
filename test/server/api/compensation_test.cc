// Compensation for delays. Each ride takes 30 minutes and costs 10.00; G1 arrives at 08:30.

#include <algorithm>
#include <chrono>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

#include "back_office/compensation/due_email.h"
#include "back_office/drivers/no_shows.h"
#include "identity/accounts/guest_checkouts.h"
#include "notify/outbox/letter_text.h"
#include "platform/base/await_result.h"
#include "platform/journal/open_journal.h"
#include "sales/verify/audit.h"
#include "test/server/api/voucher_shop.h"

namespace chepiao::test::compensation_tests {
namespace {

using std::chrono::hours;
using std::chrono::minutes;

class delay_claims : public voucher_shop {
 protected:
  // Every test ends with a journal that the verifier accepts.
  void TearDown() override {
    world.restart([&] {
      auto const report = chepiao::audit(*journal::open_journal(world.folder()));
      for (auto const& each : report.findings) {
        ADD_FAILURE() << each.code << ": " << each.detail;
      }
    });
  }

  object example(std::string const& code, object const& changes = {}) {
    auto const settings = look("compensation/scheme");
    auto const& all = settings.at("examples").as_array();
    auto out = std::ranges::find(all, code, [](value const& each) { return at(each, "/code"); })
                   ->at("scheme")
                   .as_object();
    for (auto const& [name, given] : changes) {
      out[name] = given;
    }
    return out;
  }
  void use(std::string const& code, object const& changes = {}) {
    world.advance(seconds{1});
    accepted(send("PUT", "admin/compensation/scheme", example(code, changes), staff));
  }
  void set_cause(std::string const& number, char const* cause) {
    accepted(send("PUT", "admin/departures/" + at(ride(number), "/departure_id") + "/cause",
                  {{"cause", cause}}, staff));
  }
  // To this time after the midnight before the rides.
  void go_to(minutes time) {
    auto const midnight = instant{std::chrono::days{kToday.days + 1}} - hours{8};
    world.advance(midnight + time - world.time.now());
    staff = world.sign_in("staff");
    buyer = world.sign_in("buyer");
    clerk = world.sign_in("clerk");
    look("payouts");
  }
  void review() { world.backend().compensations.review.run(); }

  static std::string claim_path(value const& order) {
    return booking_path(order) + "/compensation";
  }
  // Both give the response's body, also of a refusal.
  value claim(value const& order, object const& body = {}) {
    return parsed(send("PUT", claim_path(order), body, buyer));
  }
  value claim_at_counter(value const& order) {
    return parsed(send("PUT", "admin/" + claim_path(order), {}, clerk));
  }
  // What is due, or else why nothing is.
  std::string outcome(value const& order) {
    auto const shown = look(claim_path(order));
    expect_schema(shown, "Compensation");
    if (shown.at("journeys").as_array().empty()) return "not late";
    auto const due = at(shown, "/due/amount");
    return due != "0" ? due : at(shown, "/journeys/0/refusal/code");
  }
  std::string paid(value const& order) { return at(look(claim_path(order)), "/paid/amount"); }
  std::string outcomes(value const& order, std::vector<int> const& delays) {
    auto out = std::string{};
    for (auto const late : delays) {
      delay("G1", late);
      out += (out.empty() ? "" : " ") + outcome(order);
    }
    return out;
  }
};

TEST_F(delay_claims, are_off_until_the_operator_has_a_scheme) {
  auto const order = buy({ride("G1")});
  delay("G1", 200);
  EXPECT_EQ(outcome(order), "not late");
  EXPECT_EQ(at(claim(order), "/code"), "no_late_journey");
  go_to(hours{20});
  EXPECT_EQ(at(claim(order), "/code"), "compensation_not_offered");
  use("delay_repay");
  EXPECT_EQ(outcome(order), "compensation_not_offered");
  auto const pdf = send("GET",
                        booking_path(order) + "/journeys/" + at(order, "/tickets/0/ticket_id") +
                            "/delay-certificate.pdf",
                        {}, buyer);
  EXPECT_TRUE(pdf.body.starts_with("%PDF")) << pdf.body;
}

TEST_F(delay_claims, are_not_for_a_no_show) {
  use("delay_repay");
  auto const absent = buy({ride("G1")});
  set_no_show(world.backend().back_office.records,
              {parse_order_id(at(absent, "/order_id")).value(), 0}, true);
  delay("G1", 200);
  go_to(hours{20});
  EXPECT_EQ(outcome(absent), "did_not_travel");
  EXPECT_EQ(at(claim(absent), "/code"), "did_not_travel");
}

TEST_F(delay_claims, keep_the_link_of_a_guest_alive) {
  use("eu_rail");
  buyer = at(post("guest-sessions", {{"email", "kim@example.org"}}), "/token");
  auto const order = buy({ride("G1")});
  auto const& guests = world.backend().accounts.service.checkouts();
  auto const link = guests.link_for({.account = guests.with_address("kim@example.org", 1).at(0),
                                     .order = parse_order_id(at(order, "/order_id")),
                                     .expires_at = world.time.now() + std::chrono::days{31}},
                                    "kim@example.org");
  delay("G1", 200);
  go_to(hours{20});
  review();
  go_to(std::chrono::days{60});
  buyer = link.substr(link.find('=') + 1);
  auto const due = outcome(order);
  EXPECT_EQ(at(claim(order), "/paid/amount"), due);
}

TEST_F(delay_claims, are_announced_to_a_guest_with_the_time_that_the_link_lasts) {
  use("eu_rail", {{"claim_days", 366}});
  buyer = at(post("guest-sessions", {{"email", "kim@example.org"}}), "/token");
  auto const order = buy({ride("G1")});
  delay("G1", 200);
  go_to(hours{20});
  auto const& claims = world.backend().compensations.claims;
  auto const email =
      compensation::due_email(claims.with.accounts, *claims.with.catalog.current(),
                              claims.assess(parse_order_id(at(order, "/order_id")).value()).value(),
                              {"kim@example.org", language::en});
  auto const text = outbound::text_of(email, "Test railway").plain;
  EXPECT_TRUE(text.contains("by Sun 21 Feb 2027, 11:50")) << text;
  EXPECT_TRUE(text.contains("works until 90 days after your journey")) << text;
  EXPECT_FALSE(text.contains("30 days")) << text;
}

TEST_F(delay_claims, follow_the_bands_of_eu_rail) {
  use("eu_rail");
  auto const order = buy({ride("G1")});
  go_to(hours{20});
  EXPECT_EQ(outcomes(order, {4, 5, 59, 60, 119, 120}),
            "not late delay_too_short delay_too_short 250 250 500");
  set_cause("G1", "weather");
  EXPECT_EQ(at(claim(order), "/code"), "delay_excused");
  set_cause("G1", "third_party");
  EXPECT_EQ(outcome(order), "delay_excused");
  set_cause("G1", "staffing");
  EXPECT_EQ(outcome(order) + " " + paid(order), "500 0");
}

TEST_F(delay_claims, keep_the_cause_when_the_departure_gets_another_id) {
  use("eu_rail");
  auto const order = buy({ride("G1")});
  set_cause("G1", "weather");
  auto const before = at(ride("G1"), "/departure_id");
  auto const shifted =
      staff_post("departures/" + before + "/shift", {{"departs_at", "2026-11-23T08:20:00+08:00"}});
  auto const path = "departures/" + at(shifted, "/departure_id");
  ASSERT_NE(path, "departures/" + before);
  staff_post(path + "/delay", {{"minutes", 90}});
  go_to(hours{20});
  EXPECT_EQ(outcome(order) + " " + at(look(path + "/cause"), "/cause"), "delay_excused weather");
  accepted(send("PUT", "admin/" + path + "/cause", {}, staff));
  EXPECT_EQ(outcome(order), "250");
}

TEST_F(delay_claims, follow_the_bands_of_delay_repay_whatever_the_cause) {
  use("delay_repay");
  auto const order = buy({ride("G1")});
  set_cause("G1", "weather");
  go_to(hours{20});
  EXPECT_EQ(outcomes(order, {14, 15, 29, 30, 59, 60, 120}),
            "delay_too_short 250 250 500 500 1000 1000");
}

TEST_F(delay_claims, follow_the_departure_under_eu_coach) {
  use("eu_coach");
  auto const order = buy({ride("G1")});
  go_to(hours{20});
  EXPECT_EQ(outcomes(order, {120, 121, 0}), "delay_too_short 500 not late");
  delay("G1", 30);
  EXPECT_EQ(at(look(claim_path(order)), "/journeys/0/measured_at"), "departure");
  delay("G1", 0);
  staff_post("departures/" + at(ride("G1"), "/departure_id") + "/delay",
             {{"minutes", 200}, {"from", "Bton"}});
  EXPECT_EQ(outcome(order), "delay_too_short");
}

TEST_F(delay_claims, are_withheld_below_the_minimum_and_after_the_deadline) {
  EXPECT_EQ(compensation::example_schemes({{'E', 'U', 'R'}}).at(0).second.minimum,
            minor_units{400});
  use("eu_rail", {{"minimum", 251}});
  auto const small = buy({ride("G1")});
  use("eu_rail", {{"minimum", 250}, {"claim_days", 3}});
  auto const order = buy({ride("G1")});
  delay("G1", 60);
  go_to(minutes{9 * 60 + 29});
  EXPECT_EQ(outcome(order), "not late");
  go_to(minutes{9 * 60 + 30});
  EXPECT_EQ(outcome(small) + " " + outcome(order), "compensation_too_small 250");
  go_to(hours{72} + minutes{9 * 60 + 29});
  EXPECT_EQ(outcome(order), "250");
  go_to(hours{72} + minutes{9 * 60 + 30});
  EXPECT_EQ(at(claim(order), "/code"), "claim_too_late");
  EXPECT_EQ(paid(order), "0");
}

TEST_F(delay_claims, keep_the_scheme_of_the_purchase_or_else_of_the_departure) {
  auto const before = buy({ride("G1")});
  use("delay_repay");
  auto const during = buy({ride("G1")});
  use("eu_rail");
  delay("G1", 60);
  go_to(hours{20});
  use("eu_rail", {{"enabled", false}});
  EXPECT_EQ(outcome(before) + " " + outcome(during), "250 1000");
}

TEST_F(delay_claims, leave_out_what_was_announced_at_the_purchase) {
  use("eu_rail");
  auto const early = buy({ride("G1")});
  delay("G1", 70);
  auto const warned = buy({ride("G1")});
  use("delay_repay");
  auto const covered = buy({ride("G1")});
  go_to(hours{20});
  EXPECT_EQ(outcome(early) + " " + outcome(covered), "250 1000");
  EXPECT_EQ(outcomes(warned, {70, 129, 130}), "delay_announced delay_announced 250");
}

TEST_F(delay_claims, are_paid_once_and_topped_up_if_the_delay_grows) {
  use("eu_rail");
  auto const order = take_cash(post("orders", purchase({ride("G1")}, 2)));
  accepted(send("PUT", booking_path(order) + "/invoices", {{"name", "A Ltd"}}, buyer));
  delay("G1", 60);
  go_to(hours{20});
  EXPECT_EQ(at(claim(order, {{"due", 499}}), "/code") + " " + paid(order), "quote_outdated 0");
  auto headers = as(buyer);
  headers.emplace_back("Content-Type", "application/json");
  auto statuses = std::vector<int>(4);
  {
    auto callers = std::vector<std::jthread>{};
    for (auto& status : statuses) {
      callers.emplace_back([&] {
        status = static_cast<int>(
            world.connect().request("PUT", "/api/v1/" + claim_path(order), "{}", headers).status);
      });
    }
  }
  std::ranges::sort(statuses);
  EXPECT_EQ(statuses, (std::vector{200, 409, 409, 409}));
  world.restart();
  EXPECT_EQ(at(claim(order), "/code"), "already_compensated");
  EXPECT_EQ(outcomes(order, {0, 120}), "already_compensated 500");
  auto const claimed = claim(order);
  EXPECT_EQ(at(claimed, "/paid/amount") + " " + at(claimed, "/due_at_counter/amount"), "1000 1000");

  auto const booking = get(booking_path(order));
  EXPECT_EQ(at(booking, "/money/due_at_counter/amount") + " " + at(booking, "/orders/0/status") +
                " " + at(booking, "/orders/0/refunded/amount"),
            "1000 TICKETED 1000");
  EXPECT_EQ(at(look("reports/revenue"), "/totals/income/amount"), "1000");
  EXPECT_EQ(each_of(get(booking_path(order) + "/invoices"), "/invoices", "/total/amount"),
            "2000 1000");
  EXPECT_EQ(each_of(look("compensation/claims"), "/claims", "/paid/amount"), "1000");
}

TEST_F(delay_claims, exclude_refunds_and_changes_in_both_directions) {
  use("delay_repay");
  auto const order = sell();
  auto const refunded = sell();
  delay("G1", 30);
  go_to(hours{10});
  staff_post(order_path(refunded) + "/refunds", {{"reason", "other"}});
  EXPECT_EQ(at(claim_at_counter(refunded), "/code"), "no_late_journey");
  EXPECT_EQ(at(claim_at_counter(order), "/paid/amount"), "500");

  // A corrected delay puts the ride ahead again.
  delay("G1", 600);
  EXPECT_EQ(staff_refusal(booking_path(order) + "/refunds", {{"ticket_ids", tickets_of(order)}}),
            "ticket_compensated");
  EXPECT_EQ(
      staff_refusal(booking_path(order) + "/changes", change_of(tickets_of(order), {ride("G2")})),
      "ticket_compensated");
  EXPECT_EQ(staff_refusal(order_path(order) + "/refunds", {{"reason", "other"}}),
            "ticket_compensated");
  cancel("G1");
  wait_days(12);
  ASSERT_EQ(world.backend().sales.writer.figures().orders_in_memory, 0U);
  EXPECT_EQ(staff_refusal(order_path(order) + "/refunds", {{"reason", "other"}}),
            "ticket_compensated");
  EXPECT_EQ(at(look(booking_path(order)), "/money/refunded/amount"), "500");
}

TEST_F(delay_claims, count_new_routes_against_the_arrival_that_was_bought) {
  use("delay_repay", {{"bands", list{object{{"minutes", 60}, {"percent", 10}}}}});
  auto const missed = buy({ride("G1"), ride("G11")});
  auto const chosen = buy({ride("G11")});
  auto const moved = buy({ride("G42")});
  auto const rebooked = buy({ride("G41")});
  change(chosen, change_of(tickets_of(chosen), {ride("G13")}));
  delay("G1", 45);
  staff_post("departures/" + at(ride("G42"), "/departure_id") + "/cancel",
             {{"move_to", list{ride("G44").at("departure_id")}}});
  cancel("G41");
  go_to(hours{6});
  change(missed, change_of(tickets_of(missed, "G11"), {ride("G12")}));
  change(rebooked, change_of(tickets_of(rebooked), {ride("G44")}));
  go_to(hours{20});
  auto const minutes_late = [&](value const& order) {
    return at(look(claim_path(order)), "/journeys/0/arrival/delay_minutes");
  };
  EXPECT_EQ(minutes_late(missed) + " " + minutes_late(moved) + " " + minutes_late(rebooked),
            "60 120 240");
  EXPECT_EQ(outcome(chosen), "not late");
  EXPECT_EQ(at(claim(missed), "/paid/amount"), "200");
  EXPECT_EQ(at(claim(rebooked), "/paid/amount"), "100");
}

TEST_F(delay_claims, are_listed_and_paid_weeks_later) {
  use("delay_repay");
  auto const order = sell_for_cash({ride("G1")});
  delay("G1", 30);
  go_to(minutes{9 * 60 + 29});
  review();
  EXPECT_EQ(each_of(look("compensation/claims"), "/claims", "/due/amount"), "");
  go_to(minutes{9 * 60 + 30});
  review();
  wait_days(20);
  review();
  ASSERT_EQ(world.backend().sales.writer.figures().orders_in_memory, 0U);
  EXPECT_EQ(each_of(look("compensation/claims"), "/claims", "/due/amount"), "500");
  EXPECT_EQ(at(claim_at_counter(order), "/journeys/0/refusal/code"), "already_compensated");
  EXPECT_EQ(at(by_clerk("counter/" + order_path(order) + "/payouts"), "/cash_paid_out/amount"),
            "500");
  EXPECT_EQ(at(look("reports/revenue"), "/totals/income/amount"), "500");
}

TEST_F(delay_claims, are_paid_unasked_after_a_check_in_or_when_the_departure_closes) {
  use("delay_repay", {{"automatic", true}});
  auto const boarded = sell();
  auto const others = std::vector{sell(), sell(2), buy({ride("G1")})};
  delay("G1", 15);
  go_to(hours{8});
  auto const id = parse_order_id(at(boarded, "/order_id")).value();
  ASSERT_TRUE(await_result<reply>([&](auto done) {
    world.sales().submit({{}, check_in{.order = id, .staff = account_id{1}}}, std::move(done));
  }));
  go_to(hours{12});
  review();
  EXPECT_EQ(paid(boarded) + " " + paid(others[0]), "250 0");
  wait_days(4);
  ASSERT_EQ(world.backend().sales.writer.figures().orders_in_memory, 0U);
  review();
  world.restart();
  review();
  EXPECT_EQ(paid(boarded) + " " + paid(others[0]) + " " + paid(others[1]) + " " + paid(others[2]),
            "250 250 500 250");
}

TEST_F(delay_claims, are_paid_unasked_after_weeks_without_a_review) {
  use("delay_repay", {{"automatic", true}});
  auto const order = buy({ride("G1")});
  delay("G1", 15);
  wait_days(20);
  review();
  EXPECT_EQ(paid(order), "250");
}

TEST_F(delay_claims, give_a_pass_its_share_as_credit) {
  use("delay_repay");
  auto const holder = boost::json::parse(passenger(++serial));
  auto const pass = take_cash(post("card-orders", {{"product", "ten"}, {"holder", holder}}));
  auto wanted = purchase({ride("G1")});
  wanted["passengers"] = list{holder};
  wanted["passengers"].at(0).as_object()["pass_id"] = pass.at("order_id");
  auto const order = take_cash(post("orders", wanted));
  delay("G1", 30);
  go_to(hours{20});
  EXPECT_EQ(at(claim(order), "/paid/amount"), "400");
  EXPECT_EQ(at(get(order_path(order) + "/voucher"), "/balance/amount"), "400");
}

// A journey of two legs, an hour late, on a pass for 928.00.
TEST(season_pass, has_one_share_of_its_price_for_a_journey) {
  auto on_pass = held_ticket{};
  on_pass.offer.edit().pass = pass_use{};
  auto booking = stored_booking{};
  booking.orders.emplace_back().tickets = {on_pass, on_pass};
  auto due = std::vector<std::int64_t>{};
  for (auto const days : {6, 7, 27, 28, 364, 365}) {
    auto journey = compensation::late_journey{};
    journey.terms = compensation::example_schemes({}).at(2).second;
    journey.legs.emplace_back().tickets = {{{}, 0}};
    journey.legs.emplace_back().tickets = {{{}, 1}};
    journey.arrival.actual.at += hours{1};
    auto const pass = card_terms{.price = minor_units{92'800}, .last_day = service_day{days - 1}};
    assess_journey(journey, booking, [&](order_id) { return std::optional{pass}; }, instant{});
    due.push_back(count(journey.due));
  }
  EXPECT_EQ(due, (std::vector<std::int64_t>{46'400, 9'280, 9'280, 2'320, 2'320, 200}));
}

TEST_F(delay_claims, refuse_a_bad_scheme_or_cause_by_its_field) {
  auto const before = look("compensation/scheme");
  auto const field_refused = [&](object const& changes) {
    return text_at(send("PUT", "admin/compensation/scheme", example("eu_rail", changes), staff),
                   "/field");
  };
  auto const band = [](int late, int percent) {
    return object{{"minutes", late}, {"percent", percent}};
  };
  EXPECT_EQ(field_refused({{"bands", list{}}}), "bands");
  EXPECT_EQ(field_refused({{"bands", list{band(60, 101)}}}), "bands[0].percent");
  EXPECT_EQ(field_refused({{"bands", list{band(60, 25), band(60, 50)}}}), "bands[1].minutes");
  EXPECT_EQ(field_refused({{"bands", list{band(60, 50), band(90, 25)}}}), "bands[1].percent");
  EXPECT_EQ(look("compensation/scheme"), before);
  auto const cause = "admin/departures/" + at(ride("G1"), "/departure_id") + "/cause";
  EXPECT_EQ(text_at(send("PUT", cause, {{"cause", "bad luck"}}, staff), "/field"), "cause");
  EXPECT_EQ(text_at(send("PUT", "admin/departures/999-20261123/cause", {}, staff), "/code"),
            "unknown_departure");
}

}  // namespace
}  // namespace chepiao::test::compensation_tests
