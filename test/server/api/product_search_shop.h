#pragma once

#include <string>
#include <string_view>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "test/server/api/shop.h"

namespace chepiao::test {

// shop_world() with fares, extras, cards and seniors, and with D5 from Cton to Eton at noon.
inline small_world world_with_fares() {
  auto world = shop_world();
  world.add({.number = "D5",
             .stops = {"Cton", "Eton"},
             .classes = {{.code = "second", .seats = 9}},
             .departs_s = 12 * 3600});
  world.prices.categories = {
      {.name = {"child", "儿童", "Child"}, .age_max = 15, .needs_companion = true},
      {.name = {"senior", "老年", "Senior"}, .percent = 70, .age_min = 65}};
  world.products = product_book::parse(R"(product = [
  { code = "flex", default = true, percent = 120 },
  { code = "saver", percent = 50, capacity = 2, days_ahead_min = 1, classes = ["second"], kinds = ["G"] },
  { code = "staff", percent = 10, channels = ["counter"] },
  { code = "bike", kind = "extra", category = "bicycle", amount = 300, capacity = 1 },
  { code = "week", kind = "pass", amount = 7000, valid_days = 7 },
  { code = "gift", kind = "gift_card", amount = 1000 },
])",
                                       "products.toml");
  world.after_sale = rulebook::parse(R"([[set]]
id = 1
name = "flex"
valid_from = 2020-01-01
refund = { tiers = [{ at_least = "2h", percent = 0 }, { at_least = "0h", percent = 20 }] }
change = { times = "any", tiers = [{ percent = 0 }] }

[[set]]
id = 2
name = "saver"
valid_from = 2020-01-01
products = ["saver"]
change = { times = "any", tiers = [{ percent = 10 }] }
)",
                                     "rules.toml");
  world.prices.rates.clear();
  world.finish();
  return world;
}

// A server on world_with_fares(), and one signed-in buyer.
class product_search_shop : public testing::Test {
 protected:
  static std::string leg(std::uint32_t service,
                         std::string_view from,
                         std::string_view to,
                         std::string_view product) {
    return fmt::format(
        R"({{"departure_id":"{}","from":"{}","to":"{}","class":"second","product":"{}"}})",
        departure(service), from, to, product);
  }

  http_response post(std::string const& path, std::string const& body, int status) {
    auto done = client.post("/api/v1" + path, body, as(token, fmt::format("key-{}", ++keys)));
    EXPECT_EQ(done.status, status) << path << ": " << done.body;
    return done;
  }
  http_response get(std::string const& path) { return client.get("/api/v1" + path, as(token)); }
  http_response order(std::string const& legs, std::string const& passengers = kWei) {
    return post("/orders", fmt::format(R"({{"legs":[{}],"passengers":[{}]}})", legs, passengers),
                201);
  }

  shop world{shop::generous(), world_with_fares()};
  std::string token = world.sign_up("wei");
  http_client client = world.connect();
  int keys = 0;
};

}  // namespace chepiao::test
