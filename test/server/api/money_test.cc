#include <string>

#include <gtest/gtest.h>

#include "test/server/api/shop.h"

// What the money did, for whoever paid it and for whoever keeps the books.

namespace chepiao::test::money_tests {
namespace {

struct paid_house {
  shop world{};
  std::string wei = world.sign_up("wei");
  http_client client = world.connect();
  std::string order = buy();

  std::string buy() {
    auto const held = client.post("/api/v1/orders", order_body(departure()), as(wei, "h"));
    auto id = text_at(held, "/order_id");
    client.post("/api/v1/orders/" + id + "/payments", R"({"method":"sandbox"})", as(wei, "p"));
    return id;
  }
};

TEST(statement_page, tells_what_was_paid_and_what_came_back) {
  auto house = paid_house{};
  auto& client = house.client;
  auto const paid = client.get("/api/v1/statement?month=2026-11", as(house.wei));
  ASSERT_EQ(paid.status, 200) << paid.body;
  EXPECT_EQ(text_at(paid, "/lines/0/what"), "paid");
  EXPECT_EQ(text_at(paid, "/lines/0/method"), "sandbox");
  EXPECT_EQ(text_at(paid, "/lines/0/order_id"), house.order);
  auto const price = text_at(paid, "/lines/0/total/amount");
  EXPECT_EQ(text_at(paid, "/totals/0/paid/amount"), price);
  EXPECT_EQ(text_at(paid, "/totals/0/returned/amount"), "0");

  ASSERT_EQ(
      client.post("/api/v1/orders/" + house.order + "/refunds", "{}", as(house.wei, "r")).status,
      200);
  auto const later = client.get("/api/v1/statement", as(house.wei));
  EXPECT_EQ(text_at(later, "/lines/1/what"), "returned") << later.body;
  EXPECT_EQ(std::stoi(text_at(later, "/totals/0/returned/amount")) +
                std::stoi(text_at(later, "/totals/0/fees/amount")),
            std::stoi(price));
}

TEST(statement_page, is_of_one_month_and_of_one_account) {
  auto house = paid_house{};
  auto& client = house.client;
  EXPECT_EQ(client.get("/api/v1/statement?month=2026-10", as(house.wei)).body,
            R"({"lines":[],"totals":[],"complete":true})");
  auto const other = house.world.sign_up("hong");
  EXPECT_EQ(client.get("/api/v1/statement?month=2026-11", as(other)).body,
            R"({"lines":[],"totals":[],"complete":true})");
  for (auto const* const wrong : {"2026-13", "2026-1", "november", "2026-11-01", ""}) {
    auto const answer = client.get(std::string{"/api/v1/statement?month="} + wrong, as(house.wei));
    EXPECT_EQ(answer.status, 422) << wrong;
    EXPECT_EQ(text_at(answer, "/code"), "invalid_field") << wrong;
  }
}

TEST(books, are_closed_at_the_end_of_a_day_and_sum_up_to_nothing) {
  auto house = paid_house{};
  auto const staff = house.world.hire("keeper");
  auto& client = house.client;
  EXPECT_EQ(client.get("/api/v1/admin/closed-days", as(staff)).body,
            R"({"days":[],"next_cursor":null})");
  house.world.advance(std::chrono::hours{24});
  auto const later = house.world.sign_in("keeper");
  auto evening = client.get("/api/v1/admin/closed-days", as(later));
  while (evening.status == 200 && parsed(evening).at("days").as_array().empty()) {
    evening = client.get("/api/v1/admin/closed-days", as(later));  // it is done a moment later
  }
  ASSERT_EQ(evening.status, 200) << evening.body;
  EXPECT_EQ(text_at(evening, "/days/0/day"), "2026-11-22") << evening.body;
  auto sum = std::int64_t{0};
  auto outside = std::int64_t{0};
  auto const told = parsed(evening);
  for (auto const& line : told.at_pointer("/days/0/books").as_array()) {
    auto const balance = line.at("balance").at("amount").as_int64();
    sum += balance;
    outside += line.at("account") == "sandbox" ? balance : 0;
    EXPECT_EQ(line.at("change"), line.at("balance")) << "the first day of all";
  }
  EXPECT_EQ(sum, 0) << evening.body;
  EXPECT_LT(outside, 0) << evening.body;
  auto const table = client.get("/api/v1/admin/closed-days.csv", as(house.world.sign_in("keeper")));
  EXPECT_TRUE(table.body.starts_with(
      "day,currency,account,balance_minor_units,change_minor_units\r\n2026-11-22,CNY,sandbox,-"))
      << table.body;
}

}  // namespace
}  // namespace chepiao::test::money_tests
