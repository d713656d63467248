#include <gtest/gtest.h>

#include "test/server/api/shop.h"

namespace chepiao::test::after_sale_tests {
namespace {

using namespace std::chrono_literals;

// The shop with the railway's own rules. It is 06:26:40; G1 leaves tomorrow at 08:00.
small_world railway() {
  auto world = shop_world();
  world.after_sale = rulebook::built_in();
  world.after_sale->bind(world.schedule);
  return world;
}

class after_sale : public testing::Test {
 protected:
  std::string bought(std::string const& passengers = kWei, std::string const& from = departure()) {
    auto const held = client.post("/api/v1/orders", order_body(from, "Aton", "Cton", passengers),
                                  as(token, fresh_key()));
    EXPECT_EQ(held.status, 201) << held.body;
    auto const order = "/api/v1/orders/" + text_at(held, "/order_id");
    EXPECT_EQ(client.post(order + "/payments", kPay, as(token, fresh_key())).status, 200);
    return order;
  }
  http_response post(std::string const& path, std::string const& body) {
    return client.post(path, body, as(token, fresh_key()));
  }
  void expect_refused(http_response const& answer, int status, std::string_view code) {
    EXPECT_EQ(answer.status, status) << answer.body;
    EXPECT_EQ(text_at(answer, "/code"), code);
  }
  std::string fresh_key() { return "key-" + std::to_string(++keys); }
  static std::string with_quote(std::string const& body, http_response const& quote) {
    return (body.size() > 2 ? body.substr(0, body.size() - 1) + "," : "{") + R"("quote":")" +
           text_at(quote, "/quote") + "\"}";
  }
  static std::string to(std::string const& departure_id, std::string_view place_class = "second") {
    return fmt::format(R"({{"departure_id":"{}","from":"Aton","to":"Cton","class":"{}"}})",
                       departure_id, place_class);
  }

  static constexpr auto kPay = R"({"method":"sandbox"})";
  shop world{shop::generous(), railway()};
  std::string token = world.sign_up("wei");
  http_client client = world.connect();
  int keys = 0;
};

TEST_F(after_sale, a_refund_costs_what_was_told) {
  auto const order = bought();
  auto const cost = client.post(order + "/refund-quotes", "{}", as(token));
  ASSERT_EQ(cost.status, 200) << cost.body;
  EXPECT_EQ(text_at(cost, "/fee/amount"), "200");
  EXPECT_EQ(text_at(cost, "/to_return/amount"), "1800");
  EXPECT_EQ(text_at(cost, "/tickets/0/price/amount"), "2000");
  EXPECT_EQ(text_at(cost, "/tickets/0/new_price"), "null");
  EXPECT_EQ(text_at(cost, "/valid_until"), "2026-11-21T22:31:40+00:00");
  EXPECT_EQ(cost.header("cache-control"), "no-store");

  auto const body = with_quote("{}", cost);
  auto const done = client.post(order + "/refunds", body, as(token, "r"));
  ASSERT_EQ(done.status, 200) << done.body;
  EXPECT_EQ(text_at(done, "/status"), "REFUNDED");
  EXPECT_EQ(text_at(done, "/refunded/amount"), "1800");
  // The first answer again, also when the quote has run out.
  world.advance(10min);
  EXPECT_EQ(client.post(order + "/refunds", body, as(token, "r")).body, done.body);
}

TEST_F(after_sale, a_quote_is_good_for_its_time_its_tickets_and_its_owner) {
  auto const order = bought(kWei + "," + passenger(1));
  auto const cost = client.post(order + "/refund-quotes", "{}", as(token));
  auto const body = with_quote("{}", cost);

  auto const one = R"({"ticket_ids":[")" + order.substr(15) + R"(-1"]})";
  expect_refused(post(order + "/refunds", with_quote(one, cost)), 422, "quote_invalid");
  auto forged = body;
  forged[forged.size() - 70] = forged[forged.size() - 70] == '1' ? '2' : '1';
  expect_refused(post(order + "/refunds", forged), 422, "quote_invalid");
  expect_refused(post(order + "/refunds", R"({"quote":"0000"})"), 422, "quote_invalid");
  expect_refused(post(bought(passenger(7)) + "/refunds", body), 422, "quote_invalid");
  auto const thief = world.sign_up("thief");
  expect_refused(client.post(order + "/refunds", body, as(thief, "t")), 422, "quote_invalid");
  expect_refused(client.post(order + "/refund-quotes", "{}", as(thief)), 404, "unknown_order");

  world.advance(5min);
  expect_refused(post(order + "/refunds", body), 409, "quote_expired");
  EXPECT_EQ(text_at(client.get(order, as(token)), "/status"), "TICKETED");
  EXPECT_EQ(text_at(client.get(order, as(token)), "/refunded/amount"), "0");
}

TEST_F(after_sale, what_became_dearer_is_told_anew) {
  auto const order = bought();
  world.advance(92min + 20s);  // one day and one minute before departure
  auto const cost = client.post(order + "/refund-quotes", "{}", as(token));
  world.advance(61s);
  expect_refused(post(order + "/refunds", with_quote("{}", cost)), 409, "quote_outdated");
  auto const again = client.post(order + "/refund-quotes", "{}", as(token));
  EXPECT_EQ(text_at(again, "/fee/amount"), "400");
  auto const done = post(order + "/refunds", with_quote("{}", again));
  EXPECT_EQ(text_at(done, "/refunded/amount"), "1600");
}

TEST_F(after_sale, a_quote_outlives_a_restart) {
  auto const order = bought();
  auto const cost = client.post(order + "/refund-quotes", "{}", as(token));
  world.restart();
  client = world.connect();
  EXPECT_EQ(post(order + "/refunds", with_quote("{}", cost)).status, 200);
}

TEST_F(after_sale, a_change_at_the_same_price_is_done_at_once) {
  auto const order = bought();
  auto const body = to(departure(1));
  auto const cost = client.post(order + "/change-quotes", body, as(token));
  ASSERT_EQ(cost.status, 200) << cost.body;
  EXPECT_EQ(text_at(cost, "/to_pay/amount"), "0");
  EXPECT_EQ(text_at(cost, "/tickets/0/new_price/amount"), "2000");
  auto const done = client.post(order + "/changes", with_quote(body, cost), as(token, "c"));
  ASSERT_EQ(done.status, 201) << done.body;
  EXPECT_EQ(text_at(done, "/status"), "TICKETED");
  EXPECT_EQ(text_at(done, "/due"), "null");
  EXPECT_EQ("/api/v1/orders/" + text_at(done, "/replaces/order_id"), order);
  EXPECT_EQ(text_at(done, "/replaces/ticket_ids/0"), order.substr(15) + "-1");
  auto const fresh = "/api/v1/orders/" + text_at(done, "/order_id");
  EXPECT_EQ(done.header("location"), fresh);
  auto const old = client.get(order, as(token));
  EXPECT_EQ(text_at(old, "/status"), "CHANGED");
  EXPECT_EQ(text_at(old, "/tickets/0/status"), "CHANGED");
  EXPECT_EQ(client.get(order + "/tickets/1/qr.svg", as(token)).status, 404);
  EXPECT_EQ(client.get(fresh + "/tickets/1/qr.svg", as(token)).status, 200);
  auto const again = client.post(order + "/changes", with_quote(body, cost), as(token, "c"));
  EXPECT_EQ(again.body, done.body);
  EXPECT_EQ(again.header("idempotency-replayed"), "true");
  expect_refused(post(fresh + "/changes", to(departure())), 409, "already_changed");
}

TEST_F(after_sale, a_dearer_change_waits_for_its_payment) {
  auto const order = bought();
  auto const done = post(order + "/changes", to(departure(), "first"));
  ASSERT_EQ(done.status, 201) << done.body;
  EXPECT_EQ(text_at(done, "/status"), "RESERVED");
  EXPECT_EQ(text_at(done, "/total/amount"), "3200");
  EXPECT_EQ(text_at(done, "/due/amount"), "1200");
  expect_refused(post(order + "/refunds", "{}"), 409, "change_pending");
  expect_refused(post(order + "/changes", to(departure(1))), 409, "change_pending");
  expect_refused(client.post(order + "/refund-quotes", "{}", as(token)), 409, "change_pending");
  EXPECT_EQ(client.get(order + "/tickets/1/qr.svg", as(token)).status, 200);

  auto const fresh = "/api/v1/orders/" + text_at(done, "/order_id");
  auto const paid = post(fresh + "/payments", kPay);
  EXPECT_EQ(text_at(paid, "/status"), "TICKETED");
  EXPECT_EQ(text_at(client.get(order, as(token)), "/status"), "CHANGED");
  auto const seats = client.get("/api/v1/departures/" + departure() + "/seats?class=second");
  EXPECT_EQ(text_at(seats, "/free"), "4");
}

TEST_F(after_sale, a_change_that_is_not_paid_leaves_everything_as_it_was) {
  auto const order = bought();
  auto const before = client.get(order, as(token)).body;
  auto const done = post(order + "/changes", to(departure(), "first"));
  world.advance(10min);
  auto const fresh = "/api/v1/orders/" + text_at(done, "/order_id");
  EXPECT_EQ(text_at(client.get(fresh, as(token)), "/status"), "EXPIRED");
  EXPECT_EQ(client.get(order, as(token)).body, before);
  EXPECT_EQ(post(order + "/refunds", "{}").status, 200);
}

TEST_F(after_sale, wrong_changes_are_refused) {
  auto const order = bought(kWei + "," + passenger(1));
  expect_refused(post(order + "/changes", to("77-20261123")), 404, "unknown_departure");
  expect_refused(post(order + "/changes", to(departure(), "third")), 404, "unknown_class");
  expect_refused(post(order + "/changes", to(departure(), "first")), 409, "sold_out");
  expect_refused(post(order + "/changes", to(departure(0, 30))), 409, "not_on_sale");
  expect_refused(post(order + "/changes", R"({"from":"Aton"})"), 422, "invalid_field");
  expect_refused(post(order + "/changes", to(departure()).substr(0, 40)), 400, "malformed_json");
  auto const one = R"({"ticket_ids":["x"],)" + to(departure(1)).substr(1);
  expect_refused(post(order + "/changes", one), 404, "unknown_ticket");
  auto const shorter = fmt::format(
      R"({{"departure_id":"{}","from":"Aton","to":"Bton","class":"second"}})", departure(1));
  expect_refused(post(order + "/changes", shorter), 409, "destination_change_too_late");
  auto const later = fmt::format(
      R"({{"departure_id":"{}","from":"Bton","to":"Cton","class":"second"}})", departure(1));
  expect_refused(post(order + "/changes", later), 409, "station_change_not_allowed");
  expect_refused(client.post(order + "/changes", to(departure(1)), as(token)), 400,
                 "missing_idempotency_key");
  auto const unpaid = client.post("/api/v1/orders", order_body(departure(1)), as(token, "u"));
  expect_refused(
      post("/api/v1/orders/" + text_at(unpaid, "/order_id") + "/changes", to(departure(1))), 409,
      "not_changeable");
}

}  // namespace
}  // namespace chepiao::test::after_sale_tests
