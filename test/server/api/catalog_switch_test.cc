#include <atomic>
#include <chrono>
#include <memory>
#include <stop_token>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/server/api/agency_house.h"
#include "test/support/world_catalog.h"

namespace chepiao::test::catalog_switch_tests {
namespace {

using testing::HasSubstr;

auto const kSearch = std::string{"/api/v1/journeys?from=BJP&to=SHH&date=2026-11-23"};

// K9 comes first and calls everywhere, so the stations have the same ids in every version. G1 has
// one seat.
small_world network(std::vector<std::string> stops_of_g1, std::int32_t departs_s = 8 * 3600) {
  auto world = small_world{};
  world.add({.number = "K9",
             .stops = {"SHH", "NJH", "BJP", "TJP"},
             .classes = {{.code = "second", .seats = 9}}});
  world.add({.number = "G1",
             .stops = std::move(stops_of_g1),
             .classes = {{.code = "second", .seats = 1}},
             .departs_s = departs_s});
  world.finish();
  return world;
}

// For what another thread does on its own; false if it never happens.
template <typename Predicate>
bool eventually(Predicate holds) {
  auto const until = std::chrono::steady_clock::now() + seconds{30};
  while (!holds() && std::chrono::steady_clock::now() < until) {
    std::this_thread::yield();
  }
  return holds();
}

class catalog_switch : public testing::Test {
 protected:
  void activate(small_world const& next) {
    auto& service = world.backend().catalogs.service;
    auto const outcome = service.activate(
        {.content = snapshot_of(next).content, .parent = service.in_force().info.number});
    ASSERT_TRUE(outcome && outcome->version);
  }
  http_response type(std::string const& text) {
    return house.ask("POST", "/api/v1/host/sessions/WEB/commands",
                     boost::json::serialize(boost::json::object{{"text", text}}), house.wei);
  }

  agency_house house{network({"BJP", "NJH", "SHH"})};
  shop& world = house.world;
  // With TJP before it, BJP is the second stop; its time stays.
  small_world const longer = network({"TJP", "BJP", "NJH", "SHH"}, 8 * 3600 - 32 * 60);
};

TEST_F(catalog_switch, serves_every_request_and_frees_old_versions) {
  auto old = std::vector<std::weak_ptr<timetable const>>{};
  auto answered = std::atomic<int>{0};
  auto const read_on = [&](std::stop_token const& stop, std::string const& path) {
    auto client = world.connect();
    while (!stop.stop_requested()) {
      EXPECT_EQ(client.get(path).status, 200) << path;
      ++answered;
    }
  };
  {
    auto const searches = std::jthread{read_on, kSearch + "&changes=1"};
    auto const seats = std::jthread{
        read_on, "/api/v1/departures/" + departure(1) + "/seats?class=second&from=BJP&to=SHH"};
    for (auto i = 0; i < 6; ++i) {
      ASSERT_TRUE(eventually([&, before = answered.load()] { return answered > before + 2; }));
      old.push_back(world.backend().catalog.current()->content.schedule);
      activate(i % 2 == 0 ? longer : network({"BJP", "NJH", "SHH"}));
    }
  }
  world.look_around();
  for (auto const& each : old) {
    EXPECT_TRUE(eventually([&] { return each.expired(); })) << &each - old.data();
  }
  EXPECT_THAT(world.connect().get("/metrics").body, HasSubstr("\nchepiao_catalog_version 6\n"));
}

TEST_F(catalog_switch, ends_streams_and_cached_answers) {
  auto client = world.connect();
  auto const tag = client.get(kSearch).header("etag").value();
  auto stream = world.connect();
  stream.send("GET /api/v1/departures/" + departure(1) +
              "/availability HTTP/1.1\r\nHost: localhost\r\n\r\n");
  ASSERT_EQ(stream.receive_head().status, 200);
  EXPECT_EQ(stream.read_event().event, "availability");

  activate(network({"BJP", "NJH", "SHH"}, 9 * 3600));
  EXPECT_ANY_THROW(for (auto i = 0; i < 3; ++i) { stream.read_event(); });
  EXPECT_TRUE(stream.closed_by_server());
  auto const again = client.get(kSearch, {{"If-None-Match", tag}});
  ASSERT_EQ(again.status, 200);
  EXPECT_THAT(text_at(again, "/journeys/0/legs/0/departs_at"), HasSubstr("T09:00"));
}

TEST_F(catalog_switch, a_watch_job_orders_the_stations_it_was_made_for) {
  auto client = world.connect();
  auto const held =
      client.post("/api/v1/orders", order_body(departure(1), "BJP", "SHH"), as(house.chief, "h"));
  ASSERT_EQ(held.status, 201) << held.body;
  house.told("POST", "/api/v1/watch-jobs",
             R"({"dates":["2026-11-23"],"ways":[{"from":"BJP","to":"SHH"}],"classes":["second"],)"
             R"("passengers":[)" +
                 passenger(1) + "]}",
             house.wei);
  world.look_around();

  activate(longer);
  house.told("POST", "/api/v1/orders/" + text_at(held, "/order_id") + "/cancel", "{}", house.chief);
  auto jobs = http_response{};
  ASSERT_TRUE(eventually([&] {
    world.look_around();
    jobs = client.get("/api/v1/watch-jobs", as(house.wei));
    return text_at(jobs, "/watch_jobs/0/status") == "ORDERED";
  })) << jobs.body;
  auto const order =
      client.get("/api/v1/orders/" + text_at(jobs, "/watch_jobs/0/order_id"), as(house.wei));
  EXPECT_EQ(text_at(order, "/legs/0/from/code"), "BJP");
  EXPECT_EQ(text_at(order, "/legs/0/to/code"), "SHH");
}

TEST_F(catalog_switch, a_waiting_room_guards_a_departure_that_got_a_service_of_its_own) {
  world.announce_sale();  // for G1 in nine days
  auto next = network({"BJP", "NJH", "SHH"});
  auto& schedule = next.schedule;
  auto one_day = schedule.services[1];
  one_day.id = service_id{2};
  one_day.key = "G1 on one day";
  one_day.days = 1;
  schedule.services.push_back(one_day);
  schedule.calendars.push_back(schedule.calendars[0]);
  schedule.calendars[0].removed = {kToday + 9};
  schedule.calendars[1].from = schedule.calendars[1].until = kToday + 9;
  schedule.build_index();
  activate(next);
  auto const tried =
      house.ask("POST", "/api/v1/orders", order_body(departure(2, 9), "BJP", "SHH"), house.wei);
  EXPECT_EQ(text_at(tried, "/code"), "waiting_room");
}

TEST_F(catalog_switch, a_host_session_keeps_its_stations_and_warns_of_new_times) {
  ASSERT_EQ(text_at(type("SI^AV:BJPSHH/25NOV"), "/code"), "ok");
  activate(longer);
  EXPECT_THAT(text_at(type("SD1O1"), "/text"), HasSubstr("BJPSHH DK1   0800"));
  ASSERT_EQ(text_at(type("NM1张三^SSR FOID CR HK/PPE12345678/P1^CT13800000000"), "/code"), "ok");

  activate(network({"BJP", "NJH", "SHH"}, 9 * 3600));
  EXPECT_EQ(text_at(type("@"), "/code"), "schedule_change");
  EXPECT_THAT(text_at(type("@"), "/text"), testing::ContainsRegex("EOT SUCCESSFUL.*BJPSHH.* 0900"));
}

}  // namespace
}  // namespace chepiao::test::catalog_switch_tests
