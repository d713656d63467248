#include <chrono>
#include <string>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/server/api/shop.h"

// The test clock stands at 06:26 on 22 November for the operator in Shanghai, which is 14:26 on
// 21 November in Los Angeles.

namespace chepiao::test::local_date_tests {
namespace {

// Aton lies in Los Angeles. G1 leaves it at 16:00 and G2, which is timed by that clock, at 20:00.
small_world western_world() {
  auto world = small_world{};
  world.add(
      {.number = "G1", .stops = {"Aton", "Bton"}, .classes = {{.code = "second", .seats = 4}}});
  world.add({.number = "G2",
             .stops = {"Aton", "Cton"},
             .classes = {{.code = "second", .seats = 4}},
             .departs_s = 20 * 3600});
  world.schedule.stations[0].zone = "America/Los_Angeles";
  world.schedule.zones.emplace_back("America/Los_Angeles");
  world.schedule.services[1].zone = 1;
  world.finish();
  return world;
}

class local_dates : public testing::Test {
 protected:
  http_response search(service_day date, std::string const& rest = "&to=Bton") {
    return world.connect().get(
        fmt::format("/api/v1/journeys?from=Aton&date={}{}", to_text(date), rest));
  }

  shop world{shop::generous(), western_world()};
};

TEST_F(local_dates, a_search_finds_the_departures_of_the_date_at_the_station) {
  for (auto const* rest : {"&to=Bton", "&to=Bton&changes=0", "&to=Bton&changes=2"}) {
    EXPECT_EQ(text_at(search(kToday + 1, rest), "/journeys/0/legs/0/departs_at"),
              "2026-11-23T16:00:00-08:00");
  }
}

TEST_F(local_dates, a_date_is_not_past_while_it_lasts_at_a_station) {
  auto const yesterday = kToday + -1;
  auto const first_date = [&] {
    return text_at(world.connect().get("/api/v1/settings"), "/first_date");
  };
  EXPECT_EQ(first_date(), to_text(yesterday));
  EXPECT_EQ(text_at(search(yesterday), "/journeys/0/legs/0/departs_at"),
            "2026-11-21T16:00:00-08:00");
  EXPECT_EQ(text_at(search(kToday + -2), "/code"), "past_date");

  auto const tonight = text_at(search(yesterday, "&to=Cton"), "/journeys/0/legs/0/departure_id");
  auto const held =
      world.connect().post("/api/v1/orders", order_body(tonight), as(world.sign_up("alice"), "1"));
  EXPECT_EQ(held.status, 201) << held.body;

  world.advance(std::chrono::hours{10});
  EXPECT_EQ(first_date(), to_text(kToday));
  EXPECT_EQ(text_at(search(yesterday), "/code"), "past_date");
}

TEST_F(local_dates, the_last_date_says_when_a_train_of_the_operators_next_day_opens) {
  auto const last = kToday + (shop::generous().presale_days - 1);
  EXPECT_EQ(text_at(search(last), "/journeys/0/legs/0/on_sale_at"), "2026-11-22T08:00:00-08:00");
}

TEST_F(local_dates, the_12306_interface_takes_the_date_at_the_station) {
  auto server = http::server{{.port = 0}, world.wire12306(), {}};
  server.start();
  auto const found = http_client{server.port()}.get(
      "/otn/leftTicket/queryG?leftTicketDTO.train_date=2026-11-21&leftTicketDTO.from_station=Aton&"
      "leftTicketDTO.to_station=Bton&purpose_codes=ADULT");
  EXPECT_THAT(text_at(found, "/data/result/0"), testing::HasSubstr("|Aton|Bton|16:00|"));
}

}  // namespace
}  // namespace chepiao::test::local_date_tests
