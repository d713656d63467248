#include <chrono>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "retail/waiting_room/fairness.h"
#include "test/server/api/contract.h"
#include "test/server/api/shop.h"

// A sale with a waiting room, as buyers, bots and staff meet it over HTTP.

namespace chepiao::test::waiting_room_tests {
namespace {

using std::chrono::hours;
using std::chrono::minutes;

class sale_over_http : public testing::Test {
 protected:
  http_response enter(std::string const& token) {
    return client.request("POST", sales + "/entries", "", as(token));
  }
  http_response entry(std::string const& token) { return client.get(sales + "/entry", as(token)); }
  // With what is shown of an admission; empty: nothing.
  http_response buy(std::string const& token, std::string const& admission, int who = 1) {
    auto headers = as(token, "k" + std::to_string(++asked));
    if (!admission.empty()) {
      headers.emplace_back("Admission", admission);
    }
    return client.post("/api/v1/orders", order_body(sold, "Aton", "Cton", passenger(who)), headers);
  }
  std::string code_of(http_response const& r) { return text_at(r, "/code"); }
  void expect_promised(http_response const& r, std::string const& method, std::string const& path) {
    auto const& promise = operation_of(contract, method, path)
                              .at("responses")
                              .at(std::to_string(r.status))
                              .at("content")
                              .at("application/json")
                              .at("schema");
    EXPECT_EQ(difference(contract, promise.as_object(), parsed(r)), "") << r.body;
  }

  boost::json::object contract = load_contract();
  shop world;
  std::string wei = world.sign_up("wei");
  std::string maria = world.sign_up("maria");
  std::string bot = world.sign_up("bot");
  http_client client = world.connect();
  std::string sold = departure(1, 9);
  std::string sales = "/api/v1/sales/" + world.announce_sale();
  int asked = 0;
};

TEST_F(sale_over_http, tells_everybody_where_they_stand) {
  auto const early = enter(wei);
  ASSERT_EQ(early.status, 200) << early.body;
  expect_promised(early, "POST", "/api/v1/sales/{id}/entries");
  EXPECT_EQ(text_at(early, "/status"), "gathering");
  EXPECT_TRUE(early.header("retry-after"));
  for (auto const& who : {maria, bot}) {
    ASSERT_EQ(enter(who).status, 200);
  }
  world.advance(hours{1});
  auto admitted = 0;
  for (auto const& who : {wei, maria, bot}) {
    auto const told = entry(who);
    expect_promised(told, "GET", "/api/v1/sales/{id}/entry");
    if (text_at(told, "/status") == "admitted") {
      ++admitted;
    } else {
      EXPECT_EQ(text_at(told, "/ahead"), "0");
      EXPECT_EQ(text_at(told, "/wait_seconds"), "10");
      EXPECT_EQ(text_at(told, "/admission"), "null");
    }
  }
  EXPECT_EQ(admitted, 2);
  auto const all = client.get("/api/v1/sales?departure_id=" + sold);
  expect_promised(all, "GET", "/api/v1/sales");
  EXPECT_EQ(text_at(all, "/sales/0/phase"), "open");
  EXPECT_EQ(text_at(all, "/sales/0/entered"), "3");
  EXPECT_EQ(client.get("/api/v1/sales?departure_id=" + departure(1, 8)).body, R"({"sales":[]})");
}

TEST_F(sale_over_http, sells_to_nobody_who_was_not_let_in) {
  EXPECT_EQ(code_of(buy(bot, "")), "waiting_room");
  auto const wish = R"({"wishes":[{"departure_id":")" + sold +
                    R"(","from":"Aton","to":"Cton","class":"second"}],"passengers":[)" +
                    passenger(1) + "]}";
  EXPECT_EQ(code_of(client.post("/api/v1/waitlist", wish, as(bot, "w"))), "waiting_room");
  world.advance(hours{1});
  ASSERT_EQ(text_at(enter(wei), "/status"), "admitted");
  auto const admission = text_at(entry(wei), "/admission");
  EXPECT_EQ(code_of(buy(bot, admission)), "admission_invalid") << "it is wei's";
  for (auto i = std::size_t{0}; i < admission.size(); ++i) {
    auto forged = admission;
    forged[i] = forged[i] == '0' ? '1' : '0';
    ASSERT_EQ(code_of(buy(wei, forged)), "admission_invalid") << i;
  }
  auto const held = buy(wei, admission);
  EXPECT_EQ(held.status, 201) << held.body;
}

TEST_F(sale_over_http, lets_an_admission_end) {
  world.advance(hours{1});
  auto const admission = text_at(enter(wei), "/admission");
  world.advance(minutes{5});
  EXPECT_EQ(buy(wei, admission).status, 409);
  EXPECT_EQ(text_at(entry(wei), "/status"), "passed");
  EXPECT_EQ(text_at(enter(wei), "/status"), "admitted") << "nobody else waits";
  EXPECT_EQ(buy(wei, text_at(entry(wei), "/admission")).status, 201);
}

TEST_F(sale_over_http, sells_to_everybody_once_it_is_over) {
  world.advance(hours{4});
  EXPECT_EQ(buy(wei, "").status, 201);
  EXPECT_EQ(code_of(enter(maria)), "unknown_sale");
}

TEST_F(sale_over_http, is_proved_by_what_everybody_may_read) {
  for (auto const& who : {wei, maria, bot}) {
    ASSERT_EQ(enter(who).status, 200);
  }
  world.advance(hours{1});
  auto record = std::string{};
  auto after = std::string{"0"};
  while (true) {
    auto const part = client.get(sales + "/record?after=" + after);
    ASSERT_EQ(part.status, 200);
    if (part.body.empty()) {
      break;
    }
    record += part.body;
    after = part.header("x-last-page").value();
  }
  auto in = std::istringstream{record};
  auto const report = check_fairness(in);
  EXPECT_TRUE(report.clean()) << record;
  EXPECT_EQ(report.drawn, 3U);
  EXPECT_NE(record.find(text_at(entry(wei), "/person")), std::string::npos);
}

TEST_F(sale_over_http, is_announced_watched_and_ended_by_staff) {
  auto const staff = world.hire("staff");
  auto const post = [&](std::string const& path, std::string const& body) {
    return client.post("/api/v1/admin/sales" + path, body, as(staff));
  };
  auto const plan = [&](std::string const& more) {
    return R"({"name":"春运","first_date":"2026-12-03","last_date":"2026-12-04",)"
           R"("doors_at":"2026-11-22T08:00:00+08:00","opens_at":"2026-11-22T09:00:00+08:00",)"
           R"("ends_at":"2026-11-22T21:00:00+08:00")" +
           more + "}";
  };
  auto const made = post("", plan(R"(,"services":["G1"],"account_age_hours":72)"));
  ASSERT_EQ(made.status, 201) << made.body;
  expect_promised(made, "POST", "/api/v1/admin/sales");
  EXPECT_EQ(text_at(made, "/services/0"), "G1");
  EXPECT_EQ(text_at(made, "/phase"), "announced");
  EXPECT_EQ(post("", plan("")).status, 422) << "G1 has its sale";
  EXPECT_EQ(text_at(post("", plan(R"(,"services":["X9"])")), "/field"), "services");
  EXPECT_EQ(text_at(post("", plan(R"(,"stations":["Dton"])")), "/field"), "stations")
      << "nobody gets on there";
  EXPECT_EQ(text_at(post("", plan(R"(,"at_once":0)")), "/field"), "at_once");
  auto const mine = "/" + text_at(made, "/sale_id");
  world.advance(hours{2});
  auto const young = client.request("POST", "/api/v1/sales" + mine + "/entries", "", as(wei));
  EXPECT_EQ(young.status, 403);
  EXPECT_EQ(text_at(young, "/field"), "account_age_hours");
  EXPECT_EQ(text_at(post(mine + "/pace", R"({"per_minute":7})"), "/per_minute"), "7");
  auto const ended = client.request("POST", "/api/v1/admin/sales" + mine + "/end", "", as(staff));
  ASSERT_EQ(ended.status, 200) << ended.body;
  EXPECT_EQ(text_at(ended, "/phase"), "over");
}

TEST_F(sale_over_http, goes_on_after_a_restart) {
  for (auto const& who : {wei, maria, bot}) {
    ASSERT_EQ(enter(who).status, 200);
  }
  world.advance(hours{1});
  auto before = std::vector<std::string>{};
  for (auto const& who : {wei, maria, bot}) {
    before.push_back(text_at(entry(who), "/place"));
  }
  world.restart();
  client = world.connect();
  auto after = std::vector<std::string>{};
  for (auto const& who : {wei, maria, bot}) {
    after.push_back(text_at(entry(who), "/place"));
  }
  EXPECT_EQ(before, after);
}

}  // namespace
}  // namespace chepiao::test::waiting_room_tests
