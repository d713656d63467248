#include <string>
#include <string_view>

#include <gtest/gtest.h>

#include "test/server/api/shop.h"

namespace chepiao::test::planned_journeys_tests {
namespace {

// From Aton to Cton: K1 direct and slow; G2 and G3 with a change in Bton, where G3 has one seat;
// K4 later than G3. Xton is reached by nothing.
small_world changing_world() {
  auto world = small_world{};
  auto const second = std::vector<small_world::class_size>{{.code = "second", .seats = 4}};
  auto const seat = std::vector<small_world::class_size>{{.code = "seat", .seats = 9}};
  world.add({.number = "K1",
             .stops = {"Aton", "Cton"},
             .classes = seat,
             .departs_s = 8 * 3600,
             .segment_s = 9 * 3600,
             .segment_m = 100'000});
  world.add({.number = "G2", .stops = {"Aton", "Bton"}, .classes = second, .departs_s = 9 * 3600});
  world.add({.number = "G3",
             .stops = {"Bton", "Cton"},
             .classes = {{.code = "second", .seats = 1}},
             .departs_s = 10 * 3600});
  world.add({.number = "K4",
             .stops = {"Bton", "Cton"},
             .classes = seat,
             .departs_s = 12 * 3600,
             .segment_s = 2 * 3600});
  world.add({.number = "K5", .stops = {"Xton", "Aton"}, .classes = seat});
  world.finish();
  return world;
}

class planned : public testing::Test {
 protected:
  planned() { world.reimport(changing_world()); }

  http_response ask(std::string const& more, std::string_view to = "Cton") {
    return world.connect().get("/api/v1/journeys?from=Aton&date=2026-11-23&to=" + std::string{to} +
                               more);
  }
  static std::size_t count(http_response const& told) {
    return parsed(told).at("journeys").as_array().size();
  }
  // "K1" or "G2 G3" for each.
  static std::string services(http_response const& told) {
    auto const value = parsed(told);
    auto out = std::string{};
    for (auto const& journey : value.at("journeys").as_array()) {
      out += out.empty() ? "" : ", ";
      for (auto const& leg : journey.at("legs").as_array()) {
        out += out.empty() || out.back() == ' ' ? "" : " ";
        out += std::string_view{leg.at("service").as_string()};
      }
    }
    return out;
  }

  shop world;
};

class planned_with_delays : public planned {
 protected:
  void delay(std::uint32_t service, int minutes) {
    auto const done = client.post("/api/v1/admin/departures/" + departure(service) + "/delay",
                                  fmt::format(R"({{"minutes":{}}})", minutes), as(dispatcher));
    ASSERT_EQ(done.status, 200) << done.body;
  }

  std::string dispatcher = world.hire("dora");
  http_client client = world.connect();
};

TEST_F(planned_with_delays, offers_the_next_connection_that_works) {
  delay(1, 15);
  EXPECT_EQ(services(ask("&changes=1")), "K1, G2 G3");
  delay(1, 40);
  EXPECT_EQ(services(ask("&changes=1")), "K1, G2 K4");
  delay(2, 25);
  EXPECT_EQ(services(ask("&changes=1")), "K1, G2 G3") << "the onward train is late too";
  delay(2, 300);
  EXPECT_EQ(services(ask("&changes=1")), "K1, G2 K4") << "and now arrives after the slow one";
}

TEST_F(planned_with_delays, offers_an_overdue_first_train_once_and_it_can_be_ordered) {
  delay(0, 120);
  delay(1, 40);
  world.advance(*parse_rfc3339("2026-11-23T09:20:00+08:00") - world.time.now());
  EXPECT_EQ(services(ask("&changes=1")), "K1, G2 K4");
  auto const body = fmt::format(
      R"({{"legs":[{{"departure_id":"{}","from":"Aton","to":"Bton","class":"second"}},
                   {{"departure_id":"{}","from":"Bton","to":"Cton","class":"seat"}}],
           "passengers":[{}]}})",
      departure(1), departure(3), kWei);
  auto const held = world.connect().post("/api/v1/orders", body, as(world.sign_up("wei"), "h"));
  EXPECT_EQ(held.status, 201) << held.body;
}

TEST_F(planned_with_delays, takes_the_expected_arrival_for_arrive_by_also_in_cached_fares) {
  for (auto const minutes : {0, 45, 0}) {
    delay(0, minutes);
    EXPECT_EQ(services(ask("&arrive_by=17:30")), minutes == 0 ? "K1" : "");
    auto const fares =
        client.get("/api/v1/lowest-fares?from=Aton&to=Cton&date=2026-11-23&days=1&arrive_by=17:30");
    EXPECT_EQ(text_at(fares, "/days/0/status"), minutes == 0 ? "available" : "no_service");
  }
}

TEST_F(planned, adds_child_prices_on_request) {
  EXPECT_FALSE(ask("&changes=1").body.contains("child_price"));
  auto const found = ask("&changes=1&child_prices=true");
  EXPECT_EQ(text_at(found, "/journeys/1/legs/0/classes/0/child_price/amount"), "500");
  EXPECT_EQ(text_at(found, "/journeys/1/classes/0/child_price/amount"), "1000");
  EXPECT_EQ(text_at(found, "/journeys/1/cheapest/child_price/amount"), "1000");
  EXPECT_EQ(text_at(ask("&child_prices=2"), "/field"), "child_prices");
}

TEST_F(planned, tells_legs_changes_and_the_cheapest_way) {
  auto const told = ask("&changes=1");
  ASSERT_EQ(told.status, 200) << told.body;
  EXPECT_EQ(services(told), "K1, G2 G3");
  EXPECT_EQ(text_at(told, "/more"), "false");
  EXPECT_EQ(text_at(told, "/journeys/0/changes"), "[]");
  EXPECT_EQ(text_at(told, "/journeys/1/changes/0/from/code"), "Bton");
  EXPECT_EQ(text_at(told, "/journeys/1/changes/0/to/code"), "Bton");
  EXPECT_EQ(text_at(told, "/journeys/1/changes/0/wait_minutes"), "30");
  EXPECT_EQ(text_at(told, "/journeys/1/duration_minutes"), "90");
  EXPECT_EQ(text_at(told, "/journeys/1/legs/1/departs_at"), "2026-11-23T10:00:00+08:00");
  EXPECT_EQ(text_at(told, "/journeys/1/legs/1/classes/0/available"), "1");
  EXPECT_EQ(text_at(told, "/journeys/1/legs/1/classes/0/price/amount"), "1000");
  EXPECT_EQ(text_at(told, "/journeys/1/cheapest/price/amount"), "2000");
  EXPECT_EQ(text_at(told, "/journeys/1/cheapest/classes"), R"(["second","second"])");
  EXPECT_EQ(text_at(told, "/journeys/1/classes/0/available"), "1");
  EXPECT_EQ(text_at(told, "/journeys/1/classes/0/price/amount"), "2000");
  EXPECT_EQ(told.header("cache-control"), "no-store");
  EXPECT_FALSE(told.header("etag"));
}

TEST_F(planned, finds_what_is_left_behind_what_is_sold_out) {
  EXPECT_EQ(services(ask("&changes=2&only_available=true&passengers=2")), "K1, G2 K4");
  EXPECT_EQ(services(ask("&changes=2&only_available=true")), "K1, G2 G3");
  auto const token = world.sign_up("alice");
  auto const held = world.connect().post("/api/v1/orders", order_body(departure(2), "Bton", "Cton"),
                                         as(token, "1"));
  ASSERT_EQ(held.status, 201) << held.body;
  auto const told = ask("&changes=2&only_available=true");
  EXPECT_EQ(services(told), "K1, G2 K4");
  EXPECT_EQ(text_at(told, "/journeys/1/cheapest/classes"), R"(["second","seat"])");
  EXPECT_EQ(text_at(told, "/journeys/1/classes"), "[]");
  auto const all = ask("&changes=2");
  EXPECT_EQ(services(all), "K1, G2 G3");
  EXPECT_EQ(text_at(all, "/journeys/1/cheapest"), "null");
}

TEST_F(planned, is_booked_as_one_order) {
  auto const told = ask("&changes=1");
  auto legs = std::string{};
  auto const value = parsed(told);
  for (auto const& leg : value.at("journeys").at(1).at("legs").as_array()) {
    legs +=
        fmt::format(R"({}{{"departure_id":"{}","from":"{}","to":"{}","class":"second"}})",
                    legs.empty() ? "" : ",", std::string_view{leg.at("departure_id").as_string()},
                    std::string_view{leg.at("from").at("code").as_string()},
                    std::string_view{leg.at("to").at("code").as_string()});
  }
  auto const token = world.sign_up("alice");
  auto const body = fmt::format(R"({{"legs":[{}],"passengers":[{}]}})", legs, kWei);
  auto const held = world.connect().post("/api/v1/orders", body, as(token, "1"));
  ASSERT_EQ(held.status, 201) << held.body;
  EXPECT_EQ(text_at(held, "/tickets/1/from/code"), "Bton");
  // All or nothing: G3 has no second seat, so none of G2 is taken either.
  auto const second = world.connect().post(
      "/api/v1/orders", fmt::format(R"({{"legs":[{}],"passengers":[{}]}})", legs, passenger(7)),
      as(token, "2"));
  EXPECT_EQ(second.status, 409) << second.body;
  EXPECT_EQ(text_at(ask("", "Bton"), "/journeys/0/classes/0/available"), "3");
}

TEST_F(planned, sorts_as_asked) {
  EXPECT_EQ(services(ask("&changes=2&sort=departure")), "K1, G2 G3");
  EXPECT_EQ(services(ask("&changes=2&sort=arrival")), "G2 G3, K1");
  EXPECT_EQ(services(ask("&changes=2&sort=duration")), "G2 G3, K1");
  EXPECT_EQ(services(ask("&changes=2&sort=price")), "G2 G3, K1");
  EXPECT_EQ(services(ask("&changes=2&sort=changes")), "K1, G2 G3");
}

TEST_F(planned, without_changes_tells_all_direct_ones) {
  EXPECT_EQ(services(ask("&changes=0")), "K1");
  EXPECT_EQ(services(ask("&sort=price")), "K1");
  EXPECT_EQ(services(ask("&only_available=true&passengers=5")), "K1");
  EXPECT_EQ(services(ask("&only_available=true&passengers=5", "Bton")), "");
}

TEST_F(planned, tells_nothing_where_nothing_goes) {
  auto const told = ask("&changes=2", "Xton");
  EXPECT_EQ(told.status, 200);
  EXPECT_EQ(text_at(told, "/journeys"), "[]");
}

TEST_F(planned, offers_nothing_that_has_left_or_is_not_yet_on_sale) {
  auto const at = [&](std::string const& date) {
    return services(
        world.connect().get("/api/v1/journeys?from=Aton&to=Cton&changes=1&date=" + date));
  };
  EXPECT_EQ(at("2026-11-22"), "K1, G2 G3");
  world.advance(std::chrono::hours{2});  // 08:26
  EXPECT_EQ(at("2026-11-22"), "G2 G3");
  EXPECT_EQ(at("2026-12-06"), "K1, G2 G3");
}

TEST_F(planned, refuses_bad_wishes) {
  for (auto const& [more, field] :
       {std::pair{"&changes=5", "changes"}, std::pair{"&changes=-1", "changes"},
        std::pair{"&changes=", "changes"}, std::pair{"&changes=1&sort=best", "sort"},
        std::pair{"&only_available=yes", "only_available"},
        std::pair{"&passengers=0", "passengers"}, std::pair{"&passengers=6", "passengers"}}) {
    auto const told = ask(more);
    EXPECT_EQ(told.status, 422) << more;
    EXPECT_EQ(text_at(told, "/code"), "invalid_field") << more;
    EXPECT_EQ(text_at(told, "/field"), field) << more;
  }
  EXPECT_EQ(text_at(ask("&changes=1", "Nowhere"), "/code"), "unknown_station");
  auto const past =
      world.connect().get("/api/v1/journeys?from=Aton&to=Cton&changes=1&date=2026-11-21");
  EXPECT_EQ(text_at(past, "/code"), "past_date");
}

}  // namespace
}  // namespace chepiao::test::planned_journeys_tests
