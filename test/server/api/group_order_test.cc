// Parties over HTTP: a whole coach, and the operator's age limits.

#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "test/server/api/shop.h"

namespace chepiao::test::group_order_tests {
namespace {

class group_order : public testing::Test {
 protected:
  static sale_limits limits() {
    auto out = shop::generous();
    out.passengers_per_order_max = 64;
    out.child_age_limit = 16;
    out.lap_age_limit = 4;
    return out;
  }
  static small_world network() {
    auto out = small_world{};
    out.add({.number = "G1", .stops = {"Aton", "Bton", "Cton"}, .classes = {{"second", 64}}});
    out.prices.categories = {{.name = {"child"}, .age_min = 4}};
    out.finish();
    return out;
  }
  static std::string party(int size) {
    auto out = passenger(0);
    for (auto i = 1; i < size; ++i) {
      out += "," + passenger(i);
    }
    return out;
  }

  http_response post(std::string const& path, std::string const& body) {
    return client.post("/api/v1" + path, body, as(token, fmt::format("key-{}", ++keys)));
  }
  http_response order(std::string const& passengers) {
    return post("/orders", order_body(departure(0), "Aton", "Cton", passengers));
  }

  shop world{limits(), network()};
  std::string token = world.sign_up("wei");
  http_client client = world.connect();
  int keys = 0;
};

TEST_F(group_order, fills_a_coach_of_64_and_is_paid_printed_and_refunded) {
  auto const held = order(party(64));
  ASSERT_EQ(held.status, 201) << held.body;
  auto const path = "/orders/" + text_at(held, "/order_id");
  EXPECT_EQ(text_at(post(path + "/payments", R"({"method":"sandbox"})"), "/status"), "TICKETED");
  EXPECT_EQ(text_at(order(kWei), "/code"), "sold_out");
  EXPECT_EQ(client.get("/api/v1" + path + "/tickets.pdf", as(token)).status, 200);
  EXPECT_EQ(text_at(post(path + "/refunds", "{}"), "/status"), "REFUNDED");
}

TEST_F(group_order, beyond_the_limits_is_told_to_split) {
  EXPECT_EQ(text_at(order(party(65)), "/code"), "too_many_passengers");
  auto const leg = fmt::format(
      R"({{"departure_id":"{}","from":"Aton","to":"Bton","class":"second"}})", departure(0));
  auto const four_legs =
      fmt::format(R"({{"legs":[{0},{0},{0},{0}],"passengers":[{1}]}})", leg, party(64));
  EXPECT_EQ(text_at(post("/orders", four_legs), "/code"), "too_many_tickets");
}

TEST_F(group_order, has_children_and_infants_by_the_operators_ages) {
  auto const with_child = [&](char const* number, bool on_lap) {
    return order(fmt::format(R"({},{{"name":"王芳","type":"child","on_lap":{},)"
                             R"("document_type":"resident_id","document_number":"{}"}})",
                             kWei, on_lap, number));
  };
  EXPECT_EQ(with_child("110105201101010026", false).status, 201);
  EXPECT_EQ(text_at(with_child("110105201001010029", false), "/code"), "age_does_not_fit");
  EXPECT_EQ(with_child("110105202401010022", true).status, 201);
  EXPECT_EQ(text_at(with_child("110105202201010028", true), "/field"), "passengers[1].on_lap");
}

}  // namespace
}  // namespace chepiao::test::group_order_tests
