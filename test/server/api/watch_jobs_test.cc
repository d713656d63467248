#include <chrono>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "test/server/api/contract.h"
#include "test/server/api/shop.h"

// Jobs over HTTP; how they find seats: test/retail/watch.

namespace chepiao::test::watch_jobs_tests {
namespace {

std::string job_body(std::string const& more = "", std::string const& classes = R"(["second"])") {
  return R"({"dates":["2026-11-23"],"ways":[{"from":"Aton","to":"Cton"}],"classes":)" + classes +
         R"(,"passengers":[)" + passenger(1) + "]" + more + "}";
}

class watch_api : public testing::Test {
 protected:
  http_response add(std::string const& body, std::string const& key = "w") {
    return client.post("/api/v1/watch-jobs", body, as(buyer, key));
  }
  // "code field"
  std::string refusal_of(std::string const& body) {
    auto const answer = add(body, "r" + std::to_string(++tries));
    if (answer.status < 400) {
      return std::to_string(answer.status);
    }
    auto const problem = parsed(answer).as_object();
    auto const* const field = problem.if_contains("field");
    return text_at(answer, "/code") +
           (field != nullptr && field->is_string() ? ' ' + std::string{field->as_string()} : "");
  }
  // Looked at until it watches no longer; the pipeline answers on threads of its own.
  http_response finished() {
    auto const until = std::chrono::steady_clock::now() + seconds{10};
    for (;;) {
      world.look_around();
      auto answer = client.get("/api/v1/watch-jobs", as(buyer));
      if (text_at(answer, "/watch_jobs/0/status") != "WATCHING" ||
          std::chrono::steady_clock::now() > until) {
        return answer;
      }
    }
  }

  shop world;
  http_client client = world.connect();
  std::string buyer = world.sign_up("buyer");
  int tries = 0;
};

TEST_F(watch_api, a_journey_said_once_is_ordered_and_paid_like_any_other) {
  auto const made = add(job_body(R"(,"services":["G2"],"leaves_from":"09:30")"));
  ASSERT_EQ(made.status, 201) << made.body;
  EXPECT_EQ(text_at(made, "/status"), "WATCHING");
  EXPECT_EQ(text_at(made, "/wish/leaves_from"), "09:30");
  EXPECT_EQ(text_at(made, "/wish/leaves_until"), "24:00");
  auto const contract = load_contract();
  auto const& schema = contract.at("components").at("schemas").as_object();
  EXPECT_EQ(difference(contract, schema.at("WatchJob").as_object(), parsed(made)), "");

  auto const listed = finished();
  EXPECT_EQ(difference(contract, schema.at("WatchJobs").as_object(), parsed(listed)), "");
  EXPECT_EQ(text_at(listed, "/watch_jobs/0/status"), "ORDERED");
  EXPECT_EQ(text_at(listed, "/watch_jobs/0/news/1/service"), "G2");
  auto const order = "/api/v1/orders/" + text_at(listed, "/watch_jobs/0/order_id");
  EXPECT_EQ(text_at(client.get(order, as(buyer)), "/status"), "RESERVED");
  EXPECT_EQ(client.post(order + "/payments", R"({"method":"sandbox"})", as(buyer, "p")).status,
            200);
}

TEST_F(watch_api, two_jobs_for_one_passenger_make_one_order) {
  ASSERT_EQ(add(job_body(), "first").status, 201);
  ASSERT_EQ(add(job_body(), "second").status, 201);
  auto const until = std::chrono::steady_clock::now() + seconds{10};
  auto jobs = std::string{};
  while (!jobs.contains("PENDING") && std::chrono::steady_clock::now() < until) {
    world.look_around();
    jobs = client.get("/api/v1/watch-jobs", as(buyer)).body;
  }
  EXPECT_TRUE(jobs.contains(R"("status":"PENDING")")) << jobs;
  EXPECT_EQ(parsed(client.get("/api/v1/orders", as(buyer))).at("orders").as_array().size(), 1U);
}

TEST_F(watch_api, an_ended_job_shows_refunds_and_the_cancellation_of_its_train) {
  auto const pay = [&](std::string const& id) {
    return client
        .post("/api/v1/orders/" + id + "/payments", R"({"method":"sandbox"})", as(buyer, id))
        .status;
  };
  auto const shown = [&](std::string const& path) {
    return text_at(client.get("/api/v1/watch-jobs", as(buyer)), "/watch_jobs/0" + path);
  };
  ASSERT_EQ(add(job_body(R"(,"services":["G2"])"), "alone").status, 201);
  ASSERT_EQ(pay(text_at(finished(), "/watch_jobs/0/order_id")), 200);
  world.advance(seconds{1});
  auto party = job_body(R"(,"services":["G2"])");
  party.insert(party.find(passenger(1)) + passenger(1).size(),
               "," + passenger(2) + "," + passenger(3));
  ASSERT_EQ(add(party, "party").status, 201);
  auto const order = text_at(finished(), "/watch_jobs/0/order_id");
  ASSERT_EQ(pay(order), 200);
  EXPECT_EQ(shown("/party/0/status"), "TICKETED");

  auto const ticket =
      text_at(client.get("/api/v1/orders/" + order, as(buyer)), "/tickets/0/ticket_id");
  auto const refund = client.post("/api/v1/orders/" + order + "/refunds",
                                  R"({"ticket_ids":[")" + ticket + "\"]}", as(buyer, "r"));
  ASSERT_LT(refund.status, 300) << refund.body;
  EXPECT_EQ(shown("/party/1/order_status"), "REFUNDED");
  EXPECT_EQ(shown("/party/2/order_status"), "TICKETED");

  auto const cancelled =
      client.post("/api/v1/admin/departures/1-20261123/cancel", "{}", as(world.hire("staff"), "c"));
  ASSERT_EQ(cancelled.status, 200) << cancelled.body;
  EXPECT_EQ(shown("/party/0/status"), "WAITING");
  EXPECT_EQ(shown("/party/0/order_status"), "REFUNDED");
  EXPECT_EQ(shown("/disruptions/0/service"), "G2");
  EXPECT_EQ(shown("/disruptions/0/cancelled"), "true");
}

TEST_F(watch_api, has_a_latest_arrival) {
  EXPECT_EQ(refusal_of(job_body(R"(,"arrives_by":"08:01")")), "not_served arrives_by");
  EXPECT_EQ(refusal_of(job_body(R"(,"arrives_by":"25:00")")), "invalid_field arrives_by");
  EXPECT_EQ(text_at(add(job_body(R"(,"arrives_by":"23:00")")), "/wish/arrives_by"), "23:00");
  EXPECT_EQ(text_at(finished(), "/watch_jobs/0/party/0/order_status"), "RESERVED");
}

TEST_F(watch_api, the_same_request_is_the_same_job) {
  auto const first = add(job_body());
  auto const again = add(job_body());
  EXPECT_EQ(again.status, 201);
  EXPECT_EQ(text_at(first, "/watch_id"), text_at(again, "/watch_id"));
  EXPECT_EQ(parsed(client.get("/api/v1/watch-jobs", as(buyer))).at("watch_jobs").as_array().size(),
            1U);
}

TEST_F(watch_api, its_owner_stops_it_and_nobody_else) {
  auto const address = "/api/v1/watch-jobs/" + text_at(add(job_body()), "/watch_id");
  auto const other = world.sign_up("other");
  EXPECT_EQ(client.request("DELETE", address, "", as(other)).status, 404);
  EXPECT_EQ(text_at(client.get("/api/v1/watch-jobs", as(other)), "/watch_jobs"), "[]");
  EXPECT_EQ(client.request("DELETE", address, "", as(buyer)).status, 204);
  EXPECT_EQ(client.request("DELETE", address, "", as(buyer)).status, 404) << "no longer watching";
  EXPECT_EQ(text_at(finished(), "/watch_jobs/0/status"), "STOPPED");
}

TEST_F(watch_api, says_back_what_else_will_do) {
  auto const made =
      add(job_body(R"(,"relay":true,"longer":true,"changes":true,"waitlist":true,"group":"春节")"));
  ASSERT_EQ(made.status, 201) << made.body;
  for (auto const* each : {"/wish/relay", "/wish/longer", "/wish/changes", "/wish/waitlist"}) {
    EXPECT_EQ(text_at(made, each), "true") << each;
  }
  EXPECT_EQ(text_at(made, "/wish/group"), "春节");
}

TEST_F(watch_api, wishes_for_seats_tries_and_begins_later) {
  auto const made =
      add(job_body(R"(,"seats":"window 2","dry":true,"begins_at":"2026-11-22T07:00:00+08:00")"));
  EXPECT_EQ(made.status, 422) << "2 is no seat";
  auto const trial =
      add(job_body(R"(,"seats":"window","dry":true,"begins_at":"2026-11-22T07:00:00+08:00")"), "t");
  ASSERT_EQ(trial.status, 201) << trial.body;
  EXPECT_EQ(text_at(trial, "/wish/seats"), "window");
  EXPECT_EQ(text_at(trial, "/wish/begins_at"), "2026-11-22T07:00:00+08:00");
  world.look_around();
  EXPECT_EQ(text_at(client.get("/api/v1/watch-jobs", as(buyer)), "/watch_jobs/0/status"),
            "WATCHING");
  world.advance(std::chrono::hours{1});
  auto const listed = finished();
  EXPECT_EQ(text_at(listed, "/watch_jobs/0/status"), "TOLD");
  EXPECT_EQ(text_at(listed, "/watch_jobs/0/news/1/what"), "tried");
  EXPECT_EQ(text_at(client.get("/api/v1/orders", as(buyer)), "/orders"), "[]");
}

TEST_F(watch_api, one_order_is_enough_for_a_group) {
  auto const all = job_body(R"(,"group":"visit")");
  add(all, "first");
  add(all, "second");
  auto const listed = finished();
  auto const contract = load_contract();
  EXPECT_EQ(
      difference(contract, contract.at("components").at("schemas").at("WatchJobs").as_object(),
                 parsed(listed)),
      "");
  auto const states =
      text_at(listed, "/watch_jobs/0/status") + ' ' + text_at(listed, "/watch_jobs/1/status");
  EXPECT_TRUE(states == "ORDERED STOPPED" || states == "STOPPED ORDERED") << states;
  EXPECT_NE(listed.body.find("superseded"), std::string::npos);
}

TEST(watch_api_trips, a_journey_without_a_direct_train_is_watched_for_with_a_change) {
  auto lines = small_world{};
  lines.add({.number = "G1", .stops = {"Aton", "Bton"}, .classes = {{"second", 9}}});
  lines.add({.number = "G2",
             .stops = {"Bton", "Cton"},
             .classes = {{"second", 9}},
             .departs_s = 10 * 3600});
  lines.finish();
  auto sale = shop{shop::generous(), std::move(lines)};
  auto client = sale.connect();
  auto const buyer = sale.sign_up("buyer");
  EXPECT_EQ(client.post("/api/v1/watch-jobs", job_body(), as(buyer, "direct")).status, 409);
  auto const made =
      client.post("/api/v1/watch-jobs", job_body(R"(,"changes":true)"), as(buyer, "change"));
  EXPECT_EQ(made.status, 201) << made.body;
}

TEST_F(watch_api, says_what_is_wrong_with_a_wish) {
  EXPECT_EQ(refusal_of("{}"), "invalid_field dates");
  EXPECT_EQ(refusal_of(job_body(R"(,"leaves_from":"25:00")")), "invalid_field leaves_from");
  EXPECT_EQ(refusal_of(job_body(R"(,"leaves_from":"9:00")")), "invalid_field leaves_from");
  EXPECT_EQ(refusal_of(job_body(R"(,"price_max":0)")), "invalid_field price_max");
  EXPECT_EQ(refusal_of(job_body(R"(,"fewest":2)")), "invalid_field fewest");
  EXPECT_EQ(refusal_of(job_body(R"(,"services":[""])")), "invalid_field services[0]");
  EXPECT_EQ(refusal_of(job_body(R"(,"often":true)")), "invalid_field often");
  EXPECT_EQ(refusal_of(job_body(R"(,"relay":1)")), "invalid_field relay");
  EXPECT_EQ(refusal_of(job_body(R"(,"seats":"best")")), "invalid_field seats");
  EXPECT_EQ(refusal_of(job_body(R"(,"begins_at":"tomorrow")")), "invalid_field begins_at");
  EXPECT_EQ(refusal_of(job_body(R"(,"group":"")")), "invalid_field group");
  auto const longest = [] {
    auto out = std::string{};
    for (auto i = 0; i < 40; ++i) {
      out += "票";
    }
    return out;
  }();
  EXPECT_EQ(refusal_of(job_body(R"(,"only_tell":true,"group":")" + longest + "\"")), "201");
  EXPECT_EQ(refusal_of(job_body(R"(,"group":")" + longest + "!\"")), "invalid_field group");
  EXPECT_EQ(refusal_of(job_body("", R"(["third"])")), "unknown_class classes[0]");
  EXPECT_EQ(refusal_of(R"({"dates":["2026-11-23"],"ways":[{"from":"Aton","to":"Nowhere"}],)"
                       R"("classes":["second"],"passengers":[)" +
                       passenger(1) + "]}"),
            "unknown_station ways[0].to");
  EXPECT_EQ(refusal_of(job_body(R"(,"services":["G9"])")), "not_served services");
  for (auto i = 1; i < 20; ++i) {
    EXPECT_EQ(refusal_of(job_body(R"(,"only_tell":true)")), "201");
  }
  EXPECT_EQ(refusal_of(job_body()), "too_many_waiting");
}

}  // namespace
}  // namespace chepiao::test::watch_jobs_tests
