#include <string>

#include <gtest/gtest.h>

#include "test/server/api/shop.h"

// What an order costs is told before it is made, and then it costs that.

namespace chepiao::test::order_quote_tests {
namespace {

struct buyer {
  shop world{};
  std::string token = world.sign_up("wei");
  http_client client = world.connect();
  int asked = 0;

  http_response quote(std::string const& body) {
    return client.post("/api/v1/order-quotes", body, as(token));
  }
  http_response order(std::string body, std::string const& quote) {
    body.insert(body.size() - 1, R"(,"quote":")" + quote + "\"");
    return client.post("/api/v1/orders", body, as(token, "k" + std::to_string(++asked)));
  }
};

TEST(order_quote, is_what_the_order_costs) {
  auto b = buyer{};
  auto const body = order_body(departure());
  auto const told = b.quote(body);
  ASSERT_EQ(told.status, 200) << told.body;
  auto const total = told.body.substr(told.body.find("\"total\":"), 40);
  auto const made = b.order(body, text_at(told, "/quote"));
  ASSERT_EQ(made.status, 201) << made.body;
  EXPECT_NE(made.body.find(total.substr(0, total.find('}'))), std::string::npos) << made.body;
}

TEST(order_quote, holds_nothing) {
  auto b = buyer{};
  auto const body = order_body(departure());
  for (auto i = 0; i < 10; ++i) {  // there are four seats
    EXPECT_EQ(b.quote(body).status, 200);
  }
}

TEST(order_quote, is_for_this_order_and_this_buyer_and_some_minutes) {
  auto b = buyer{};
  auto const body = order_body(departure());
  auto const quote = text_at(b.quote(body), "/quote");
  EXPECT_EQ(text_at(b.order(order_body(departure(), "Aton", "Bton"), quote), "/code"),
            "quote_invalid");
  auto forged = quote;
  forged.back() = forged.back() == '0' ? '1' : '0';
  EXPECT_EQ(text_at(b.order(body, forged), "/code"), "quote_invalid");
  auto const other = b.world.sign_up("other");
  auto theirs = body;
  theirs.insert(theirs.size() - 1, R"(,"quote":")" + quote + "\"");
  EXPECT_EQ(text_at(b.client.post("/api/v1/orders", theirs, as(other, "k")), "/code"),
            "quote_invalid");
  b.world.advance(std::chrono::minutes{6});
  EXPECT_EQ(text_at(b.order(body, quote), "/code"), "quote_expired");
}

TEST(order_quote, refuses_what_the_order_would_be_refused_for) {
  auto b = buyer{};
  EXPECT_EQ(text_at(b.quote(order_body("0-20261222")), "/code"), "not_on_sale");
  EXPECT_EQ(text_at(b.quote("{}"), "/field"), "legs");
}

}  // namespace
}  // namespace chepiao::test::order_quote_tests
