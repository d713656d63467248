#include <string>
#include <tuple>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "catalog/timetable/place_index.h"
#include "test/server/api/shop.h"

namespace chepiao::test::station_search_tests {
namespace {

using testing::HasSubstr;

// Aton is 北京南. Bton and Cton are both Suzhou in English.
small_world chinese_world() {
  auto world = shop_world();
  for (auto const& [code, name, pinyin] :
       {std::tuple{"Aton", "北京南", "beijingnan"}, std::tuple{"Bton", "宿州", "suzhou"},
        std::tuple{"Cton", "苏州", "suzhou"}}) {
    auto& each = world.schedule.stations[std::to_underlying(*world.schedule.station_by_code(code))];
    each.name = name;
    each.pinyin = pinyin;
  }
  world.schedule.build_index();
  // Loading ICU's tables within a request can take long enough for the server to shed the next one.
  (void)place_index_of(world.schedule);
  return world;
}

class station_search : public testing::Test {
 protected:
  http_response get(std::string const& target) { return world.connect().get("/api/v1/" + target); }

  shop world{shop::generous(), chinese_world()};
};

TEST_F(station_search, says_what_a_text_means) {
  auto const found = get("stations?q=Beijing%20South%20Station");
  EXPECT_EQ(text_at(found, "/stations/0/name_en"), "Beijing South");
  EXPECT_EQ(text_at(found, "/match/code"), "Aton");
  EXPECT_THAT(found.body, HasSubstr(R"("ambiguous":false,"suggestions":[])"));
  EXPECT_THAT(get("stations?q=suzhou").body, HasSubstr(R"("match":null,"ambiguous":true)"));
  EXPECT_EQ(text_at(get("stations?q=beijng%20south"), "/suggestions/0/code"), "Aton");
}

TEST_F(station_search, serves_journeys) {
  auto const found = get("journeys?from=Beijing%20Nan&to=cton&date=2026-11-23");
  ASSERT_EQ(found.status, 200) << found.body;
  EXPECT_EQ(text_at(found, "/journeys/0/legs/0/from/name"), "北京南");
  EXPECT_EQ(text_at(found, "/journeys/0/legs/0/from/name_en"), "Beijing South");
  EXPECT_EQ(text_at(get("departures/" + departure()), "/stops/0/name_en"), "Beijing South");
}

TEST_F(station_search, refuses_journeys_with_suggestions) {
  for (auto const* more : {"", "&changes=1"}) {
    auto const ambiguous = get(std::string{"journeys?from=Aton&to=Suzhou&date=2026-11-23"} + more);
    EXPECT_EQ(ambiguous.status, 404);
    EXPECT_EQ(text_at(ambiguous, "/code"), "ambiguous_station");
    EXPECT_EQ(text_at(ambiguous, "/field"), "to");
    EXPECT_EQ(text_at(ambiguous, "/suggestions/0/name"), "宿州");
    EXPECT_EQ(text_at(ambiguous, "/suggestions/1/name"), "苏州");
    auto const unknown = get(std::string{"journeys?from=bejingnan&to=Cton&date=2026-11-23"} + more);
    EXPECT_EQ(text_at(unknown, "/code"), "unknown_station");
    EXPECT_EQ(text_at(unknown, "/suggestions/0/code"), "Aton");
  }
}

TEST_F(station_search, sells_no_ticket_to_an_ambiguous_station) {
  auto const wei = world.sign_up("wei");
  auto const order =
      world.connect().post("/api/v1/orders", order_body(departure(), "Suzhou"), as(wei, "h"));
  EXPECT_EQ(text_at(order, "/code"), "ambiguous_station");
}

TEST_F(station_search, names_stations_on_tickets_in_their_language) {
  auto const wei = world.sign_up("wei");
  auto client = world.connect();
  auto const held = client.post("/api/v1/orders", order_body(departure()), as(wei, "h"));
  EXPECT_EQ(text_at(held, "/tickets/0/from/name_en"), "Beijing South");
  auto const order = "/api/v1/orders/" + text_at(held, "/order_id");
  client.post(order + "/payments", R"({"method":"sandbox"})", as(wei, "p"));
  EXPECT_THAT(client.get(order + "/journey.ics?lang=en", as(wei)).body,
              HasSubstr("SUMMARY:G1 Beijing South - Suzhou"));
  EXPECT_THAT(client.get(order + "/journey.ics?lang=zh", as(wei)).body,
              HasSubstr("SUMMARY:G1 北京南 - 苏州"));
}

}  // namespace
}  // namespace chepiao::test::station_search_tests
