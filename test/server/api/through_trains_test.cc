#include <memory>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "catalog/timetable/transfer_table.h"
#include "test/server/api/shop.h"

namespace chepiao::test::through_train_tests {
namespace {

// G1 reaches Bton at 08:30 and goes on at once as G2 to Cton. G3 leaves for Dton at 09:00.
small_world through_world() {
  auto world = small_world{};
  auto const add = [&](std::string number, std::string from, std::string to, int minutes) {
    return world.add({.number = std::move(number),
                      .stops = {std::move(from), std::move(to)},
                      .classes = {{.code = "second", .seats = 1}},
                      .departs_s = 8 * 3600 + minutes * 60});
  };
  auto const first = add("G1", "Aton", "Bton", 0);
  auto const second = add("G2", "Bton", "Cton", 30);
  add("G3", "Bton", "Dton", 60);
  world.schedule.transfers = std::make_shared<transfer_table const>(transfer_table{
      .calendars = world.schedule.calendars,
      .trips = {{.service = first, .trip = 1}, {.service = second, .trip = 2}},
      .rules = {},
      .links = {{.from = 0, .to = 1, .from_stop = stop_index{1}, .to_stop = stop_index{0}}}});
  world.finish();
  return world;
}

// With the rule against overlapping journeys of one passenger, which the usual test limits lift.
sale_limits strict_limits() {
  auto limits = shop::generous();
  limits.documents = sale_limits{}.documents;
  return limits;
}

class through_trains : public testing::Test {
 protected:
  http_response search(std::string const& to) {
    return world.connect().get(
        "/api/v1/journeys?from=Aton&date=2026-11-23&changes=1&only_available=true&to=" + to);
  }

  shop world{strict_limits(), through_world()};
};

TEST_F(through_trains, are_marked_and_other_changes_are_not) {
  auto const through = search("Cton");
  EXPECT_EQ(text_at(through, "/journeys/0/changes/0/stay_on_board"), "true");
  EXPECT_EQ(text_at(through, "/journeys/0/changes/0/wait_minutes"), "0");
  EXPECT_EQ(text_at(search("Dton"), "/journeys/0/changes/0/stay_on_board"), "false");
}

TEST_F(through_trains, are_one_order_that_takes_a_seat_on_each_leg) {
  auto const token = world.sign_up("alice");
  auto const order = [&](int person) {
    auto const body = fmt::format(
        R"({{"legs":[{{"departure_id":"{}","from":"Aton","to":"Bton","class":"second"}},)"
        R"({{"departure_id":"{}","from":"Bton","to":"Cton","class":"second"}}],"passengers":[{}]}})",
        departure(0), departure(1), passenger(person));
    return world.connect().post("/api/v1/orders", body, as(token, std::to_string(person)));
  };
  auto const held = order(1);
  ASSERT_EQ(held.status, 201) << held.body;
  EXPECT_EQ(text_at(held, "/tickets/1/from/code"), "Bton");
  EXPECT_EQ(text_at(order(2), "/code"), "sold_out");
  EXPECT_EQ(text_at(search("Cton"), "/journeys"), "[]");
}

TEST_F(through_trains, are_no_conflict_as_two_orders) {
  auto const token = world.sign_up("alice");
  auto client = world.connect();
  auto const first = order_body(departure(0), "Aton", "Bton");
  auto const second = order_body(departure(1), "Bton", "Cton");
  EXPECT_EQ(client.post("/api/v1/orders", first, as(token, "1")).status, 201);
  EXPECT_EQ(client.post("/api/v1/orders", second, as(token, "2")).status, 201);
}

TEST_F(through_trains, are_the_same_train_on_the_12306_interface) {
  auto server = http::server{{.port = 0}, world.wire12306(), {}};
  server.start();
  auto const same_train = [&](std::string const& to) {
    return text_at(
        http_client{server.port()}.get("/lcquery/queryG?train_date=2026-11-23&"
                                       "from_station_telecode=Aton&to_station_telecode=" +
                                       to),
        "/data/middleList/0/same_train");
  };
  EXPECT_EQ(same_train("Cton"), "Y");
  EXPECT_EQ(same_train("Dton"), "N");
}

}  // namespace
}  // namespace chepiao::test::through_train_tests
