#include <chrono>
#include <string>
#include <tuple>
#include <utility>

#include <gtest/gtest.h>

#include "test/server/api/shop.h"

// What staff does over HTTP.

namespace chepiao::test::admin_tests {
namespace {

struct office {
  shop world{};
  std::string staff = world.hire("staff");
  std::string wei = world.sign_up("wei");
  http_client client = world.connect();
  int asked = 0;

  http_response post(std::string const& path, std::string const& body) {
    return client.post("/api/v1/admin" + path, body, as(staff, "s" + std::to_string(++asked)));
  }
  http_response get(std::string const& path) {
    return client.get("/api/v1/admin" + path, as(staff));
  }
  // Wei has a ticket for a named seat.
  std::string buy(std::string const& seat) {
    auto body = order_body(departure());
    body.insert(body.find("}]"), R"(,"seats":[{"coach":"01","seat":")" + seat + "\"}]");
    auto const held = client.post("/api/v1/orders", body, as(wei, "h" + std::to_string(++asked)));
    EXPECT_EQ(held.status, 201) << held.body;
    auto const id = text_at(held, "/order_id");
    auto const paid = client.post("/api/v1/orders/" + id + "/payments", R"({"method":"sandbox"})",
                                  as(wei, "p" + std::to_string(asked)));
    EXPECT_EQ(paid.status, 200) << paid.body;
    return id;
  }
  http_response order(std::string const& id) { return client.get("/api/v1/orders/" + id, as(wei)); }
  std::string told() { return client.get("/api/v1/notices", as(wei)).body; }
};

TEST(staff, swaps_the_coaches_of_a_train_that_is_sold) {
  auto o = office{};
  auto const id = o.buy("02B");
  auto const done = o.post("/departures/" + departure() + "/restock", R"({"formation":"G2"})");
  ASSERT_EQ(done.status, 200) << done.body;
  EXPECT_EQ(text_at(done, "/formation"), "G2");
  EXPECT_EQ(text_at(done, "/status"), "runs");
  auto const order = o.order(id);
  EXPECT_EQ(text_at(order, "/status"), "TICKETED");
  EXPECT_EQ(text_at(order, "/tickets/0/seat"), "02B");  // it has more than four seats in a row
  auto const seats = o.client.get("/api/v1/departures/" + departure() + "/seats?class=second");
  EXPECT_NE(seats.body.find("\"seats\":100,\"free\":99"), std::string::npos) << seats.body;
  auto const search = o.client.get("/api/v1/journeys?from=Aton&to=Cton&date=2026-11-23");
  EXPECT_NE(search.body.find("\"available\":99"), std::string::npos) << search.body;
  auto const shown = o.client.get("/api/v1/departures/" + departure());
  EXPECT_EQ(text_at(shown, "/formation"), "G2");
  auto const unknown = o.post("/departures/" + departure() + "/restock", R"({"formation":"TGV"})");
  EXPECT_EQ(unknown.status, 404);
  EXPECT_EQ(text_at(unknown, "/code"), "unknown_formation");
}

TEST(staff, cancels_a_train_and_its_passengers_hear_of_it) {
  auto o = office{};
  auto const id = o.buy("01A");
  auto const done =
      o.post("/departures/" + departure() + "/cancel", R"({"move_to":["1-20261123"]})");
  ASSERT_EQ(done.status, 200) << done.body;
  EXPECT_EQ(text_at(done, "/status"), "cancelled");
  EXPECT_EQ(text_at(o.order(id), "/status"), "CHANGED");
  EXPECT_NE(o.told().find("\"kind\":\"moved\""), std::string::npos);
  auto const again = o.post("/departures/" + departure() + "/cancel", "{}");
  EXPECT_EQ(again.status, 409);
  EXPECT_EQ(text_at(again, "/code"), "already_cancelled");
  auto const after = o.get("/departures/" + departure());
  EXPECT_NE(after.body.find("\"tickets\":0,\"waiting\":0,\"settled\":true"), std::string::npos)
      << after.body;
}

TEST(staff, cuts_a_run_short_between_two_of_its_stations) {
  auto o = office{};
  auto const path = "/departures/" + departure() + "/shorten";
  auto const wrong = o.post(path, R"({"from":"Cton","to":"Aton"})");
  EXPECT_EQ(text_at(wrong, "/code"), "not_served");
  auto const done = o.post(path, R"({"from":"Aton","to":"Bton"})");
  ASSERT_EQ(done.status, 200) << done.body;
  EXPECT_EQ(text_at(done, "/status"), "shortened");
  EXPECT_EQ(text_at(done, "/runs_to/name"), "Bton");
}

TEST(staff, sees_no_delay_on_a_run_that_has_ended_early_and_on_time) {
  auto o = office{};
  auto const midnight = instant{std::chrono::days{kToday.days + 1}} - std::chrono::hours{8};
  o.world.advance(midnight + std::chrono::minutes{(8 * 60) + 30} - o.world.time.now());
  o.staff = o.world.sign_in("staff");
  auto const path = "/departures/" + departure();
  ASSERT_EQ(o.post(path + "/delay", R"({"minutes":81,"from":"Bton"})").status, 200);
  EXPECT_EQ(text_at(o.get(path + "/chart"), "/departure/delay_minutes"), "81");
  auto const ended = o.post(path + "/breakdown", R"({"at":"Bton","remedy":"end"})");
  ASSERT_EQ(ended.status, 200) << ended.body;
  auto const chart = o.get(path + "/chart");
  EXPECT_EQ(text_at(chart, "/departure/status"), "shortened");
  EXPECT_EQ(text_at(chart, "/departure/delay_minutes"), "0");
  EXPECT_EQ(text_at(chart, "/departure/terminus/delay_minutes"), "0");
  EXPECT_EQ(text_at(chart, "/stops/1/delay_minutes"), "0");
}

TEST(staff, gives_money_back_without_a_fee_and_says_why) {
  auto o = office{};
  auto const id = o.buy("01A");
  auto const seen = o.get("/orders/" + id);
  EXPECT_EQ(text_at(seen, "/status"), "TICKETED") << seen.body;
  auto const path = "/orders/" + id + "/refunds";
  EXPECT_EQ(text_at(o.post(path, R"({"reason":"rain"})"), "/field"), "reason");
  EXPECT_EQ(o.post(path, "{}").status, 422);
  auto const headers = as(o.staff, "once");
  auto const body = std::string{R"({"reason":"medical_condition"})"};
  auto const done = o.client.post("/api/v1/admin" + path, body, headers);
  ASSERT_EQ(done.status, 200) << done.body;
  EXPECT_EQ(text_at(done, "/status"), "REFUNDED");
  auto const again = o.client.post("/api/v1/admin" + path, body, headers);
  EXPECT_EQ(again.header("idempotency-replayed"), "true");
  EXPECT_NE(o.told().find("\"kind\":\"waived\""), std::string::npos);
}

TEST(staff, cannot_do_anything_that_is_not_written_down) {
  auto o = office{};
  auto const id = o.buy("01A");
  o.post("/departures/" + departure() + "/shorten", R"({"from":"Cton","to":"Aton"})");
  o.post("/orders/" + id + "/refunds", R"({"reason":"strike"})");
  o.client.post("/api/v1/admin/departures/" + departure() + "/cancel", "{}", as(o.wei));
  auto const denied = o.get("/logbook");
  EXPECT_EQ(text_at(denied, "/entries/0/who"), "wei");
  EXPECT_EQ(text_at(denied, "/entries/0/status"), "403");
  auto const book = o.get("/logbook?cursor=5");
  ASSERT_EQ(book.status, 200) << book.body;
  EXPECT_EQ(text_at(book, "/entries/0/number"), "4");
  EXPECT_EQ(text_at(book, "/entries/0/who"), "staff");
  EXPECT_EQ(text_at(book, "/entries/0/what"), "POST /api/v1/admin/orders/" + id + "/refunds");
  EXPECT_EQ(text_at(book, "/entries/0/asked"), R"({"reason":"strike"})");
  EXPECT_EQ(text_at(book, "/entries/0/outcome").find("{\"status\":\"REFUNDED\",\"tickets\":1,"), 0U)
      << "not the order, which names passengers";
  EXPECT_EQ(text_at(book, "/entries/1/status"), "0") << "written before it was done";
  EXPECT_EQ(text_at(book, "/entries/1/outcome").find("{\"status\":\"TICKETED\""), 0U);
  EXPECT_EQ(text_at(book, "/entries/2/status"), "409");
  EXPECT_NE(text_at(book, "/entries/2/outcome").find("not_served"), std::string::npos);
  auto const older = o.get("/logbook?limit=1&cursor=2");
  EXPECT_EQ(text_at(older, "/entries/0/number"), "1");
  EXPECT_EQ(text_at(older, "/next_cursor"), "1");
  auto const unclear = std::string{R"({"reason":"Li Lei 11010519491231002X is ill"})"};
  EXPECT_EQ(o.post("/orders/" + id + "/refunds", unclear).status, 422);
  EXPECT_EQ(o.get("/logbook").body.find("Li Lei"), std::string::npos) << "nobody needs to know";
  auto const all = o.get("/logbook").body;
  o.world.restart();
  EXPECT_EQ(o.world.connect().get("/api/v1/admin/logbook", as(o.staff)).body, all);
}

// Who, what, when, from where, before and after.
TEST(staff, leaves_behind_how_things_were) {
  auto o = office{};
  auto const ask = [&](std::string const& method, std::string const& path,
                       std::string const& body) {
    auto headers = as(o.staff);
    headers.emplace_back("Content-Type", "application/json");
    auto const done = o.client.request(method, "/api/v1/admin" + path, body, headers);
    EXPECT_LT(done.status, 300) << done.body;
    return done;
  };
  auto const before_and_after = [&] {
    auto const book = o.get("/logbook?limit=2");
    EXPECT_EQ(text_at(book, "/entries/0/peer"), "127.0.0.1");
    return std::pair{text_at(book, "/entries/1/outcome"), text_at(book, "/entries/0/outcome")};
  };
  o.post("/departures/" + departure() + "/shorten", R"({"from":"Aton","to":"Bton"})");
  auto [before, after] = before_and_after();
  EXPECT_TRUE(before.contains(R"("status":"runs")")) << before;
  EXPECT_TRUE(after.contains(R"("status":"shortened")")) << after;

  ask("PUT", "/roles/watch", R"({"title":"Watches","permissions":["getRun"]})");
  ask("PUT", "/roles/watch", R"({"title":"Watches","permissions":[]})");
  std::tie(before, after) = before_and_after();
  EXPECT_TRUE(before.contains(R"("permissions":["getRun"])")) << before;
  EXPECT_TRUE(after.contains(R"("permissions":[])")) << after;

  auto const grant = std::string{R"({"username":"wei","role":"gate"})"};
  auto const given = ask("PUT", "/grants", grant);
  std::tie(before, after) = before_and_after();
  EXPECT_EQ(before, "") << "wei had none";
  EXPECT_EQ(after, given.body);
  ask("PUT", "/grants", grant);
  EXPECT_EQ(before_and_after().first, given.body);
  ask("DELETE", "/grants/" + text_at(given, "/grant_id"), "");
  EXPECT_EQ(before_and_after(), (std::pair{given.body, std::string{}}));

  o.post("/jobs/count/pause", "");
  std::tie(before, after) = before_and_after();
  EXPECT_TRUE(before.contains(R"("paused":false)")) << before;
  EXPECT_TRUE(after.contains(R"("paused":true)")) << after;
}

TEST(staff, can_take_a_checkpoint_of_the_logbook_away) {
  auto o = office{};
  o.post("/jobs/count/pause", "");
  auto const taken = o.get("/logbook/checkpoint");
  ASSERT_EQ(taken.status, 200) << taken.body;
  EXPECT_EQ(text_at(taken, "/checkpoint").find("CL1-2-"), 0U);
  EXPECT_EQ(text_at(taken, "/public_key").size(), 64U);
}

TEST(staff, sees_letters_that_nobody_took_and_sends_them_again) {
  auto o = office{};
  auto const id = o.world.lose_letter();
  auto const seen = o.get("/letters");
  EXPECT_EQ(text_at(seen, "/letters/0/letter_id"), id) << seen.body;
  EXPECT_EQ(text_at(seen, "/letters/0/kind"), "order_ticketed");
  EXPECT_EQ(text_at(seen, "/letters/0/to"), "l***@example.org");
  EXPECT_EQ(text_at(seen, "/letters/0/said"), "550 no such mailbox");
  EXPECT_EQ(text_at(seen, "/letters/0/attempts"), "1");
  EXPECT_EQ(o.get("/letters?status=sent").body,
            R"({"sending":true,"waiting":0,"letters":[],"next_cursor":null})");
  EXPECT_EQ(text_at(o.get("/letters?status=lost"), "/field"), "status");

  EXPECT_EQ(o.post("/letters/" + id + "/retry", "").status, 204);
  o.world.lose_letter();  // by then that one was tried, too
  auto const older = o.get("/letters?limit=1&cursor=" + std::to_string(std::stoi(id) + 1));
  EXPECT_EQ(text_at(older, "/letters/0/letter_id"), id) << older.body;
  EXPECT_EQ(text_at(older, "/next_cursor"), id);
  EXPECT_EQ(o.post("/letters/" + id + "/drop", "").status, 204);
  EXPECT_EQ(text_at(o.post("/letters/" + id + "/drop", ""), "/code"), "unknown_message");
  EXPECT_NE(o.get("/logbook").body.find("POST /api/v1/admin/letters/" + id + "/drop"),
            std::string::npos);
}

TEST(staff, sees_runs_pauses_and_resumes_what_is_done_daily) {
  auto o = office{};
  auto const listed = o.get("/jobs");
  EXPECT_EQ(text_at(listed, "/jobs/0/name"), "count") << listed.body;
  EXPECT_EQ(text_at(listed, "/jobs/0/daily_at"), "03:00");
  EXPECT_EQ(text_at(listed, "/jobs/0/outcome"), "never_ran");
  auto const paused = o.post("/jobs/count/pause", "");
  EXPECT_NE(paused.body.find("\"paused\":true"), std::string::npos) << paused.body;
  EXPECT_NE(o.post("/jobs/count/resume", "").body.find("\"paused\":false"), std::string::npos);
  EXPECT_NE(o.post("/jobs/count/run", "").body.find("\"running\":true"), std::string::npos);
  EXPECT_EQ(text_at(o.post("/jobs/count/run", ""), "/code"), "job_running");
  o.world.run_jobs();
  EXPECT_EQ(text_at(o.get("/jobs"), "/jobs/0/said"), "1");
  EXPECT_EQ(text_at(o.post("/jobs/dance/run", ""), "/code"), "unknown_job");
}

}  // namespace
}  // namespace chepiao::test::admin_tests
