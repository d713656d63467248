#include <string>

#include <gtest/gtest.h>

#include "test/server/api/shop.h"

// The newest day goes on sale at another time for each station.

namespace chepiao::test::sale_start_tests {
namespace {

constexpr auto kNewest = "0-20261206";  // 15 days, 2026-11-22 counted

sale_limits from_ten() {
  auto limits = shop::generous();
  limits.sale_times = {std::chrono::hours{10}};  // Aton; others at midnight
  return limits;
}

struct morning {  // 06:26:40
  shop world{from_ten()};
  std::string token = world.sign_up("wei");
  http_client client = world.connect();
  int asked = 0;

  http_response hold(std::string const& from) {
    return client.post("/api/v1/orders", order_body(kNewest, from),
                       as(token, "k" + std::to_string(++asked)));
  }
  std::string search(std::string const& more = "") {
    return client.get("/api/v1/journeys?from=Aton&to=Cton&date=2026-12-06" + more).body;
  }
};

TEST(sale_start, is_a_time_of_its_own_for_each_station) {
  auto m = morning{};
  auto const early = m.hold("Aton");
  EXPECT_EQ(early.status, 409);
  EXPECT_EQ(text_at(early, "/code"), "not_on_sale_yet");
  EXPECT_EQ(m.hold("Bton").status, 201);
  m.world.advance(std::chrono::hours{4});  // 10:26:40
  EXPECT_EQ(m.hold("Aton").status, 201);
}

TEST(sale_start, is_told_by_the_search_until_it_comes) {
  auto m = morning{};
  constexpr auto kOpens = "\"on_sale_at\":\"2026-11-22T10:00:00+08:00\"";
  EXPECT_NE(m.search().find(kOpens), std::string::npos) << m.search();
  EXPECT_NE(m.search("&changes=1").find(kOpens), std::string::npos);
  EXPECT_EQ(m.search("&only_available=true").find("departure_id"), std::string::npos);
  m.world.advance(std::chrono::hours{4});
  EXPECT_EQ(m.search().find("on_sale_at"), std::string::npos);
  EXPECT_NE(m.search("&only_available=true").find("departure_id"), std::string::npos);
}

}  // namespace
}  // namespace chepiao::test::sale_start_tests
