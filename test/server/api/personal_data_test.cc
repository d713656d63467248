#include <gtest/gtest.h>

#include "test/server/api/contract.h"
#include "test/server/api/shop.h"

// People ask what is kept of them, and leave.

namespace chepiao::test::personal_data_tests {
namespace {

struct customer {
  shop world{};
  std::string wei = world.sign_up("wei");
  http_client client = world.connect();

  std::string buy() {
    auto const held = client.post("/api/v1/orders", order_body(departure()), as(wei, "h"));
    auto order = text_at(held, "/order_id");
    client.post("/api/v1/orders/" + order + "/payments", R"({"method":"sandbox"})", as(wei, "p"));
    return order;
  }
  http_response set(std::string const& what, std::string const& json) {
    auto headers = as(wei);
    headers.emplace_back("Content-Type", "application/json");
    return client.request("PUT", "/api/v1/" + what, json, headers);
  }
  http_response leave(std::string const& password = "correct horse") {
    return client.post("/api/v1/me/erasure", R"({"username":"Wei","password":")" + password + "\"}",
                       as(wei));
  }
};

TEST(personal_data, is_told_whole) {
  auto c = customer{};
  auto const order = c.buy();
  ASSERT_EQ(c.set("me/phone", R"({"phone":"138 0013 8000"})").status, 200);
  ASSERT_EQ(c.set("orders/" + order + "/invoice", R"({"name":"A"})").status, 200);
  auto const told = c.client.get("/api/v1/me/data", as(c.wei));
  ASSERT_EQ(told.status, 200) << told.body;
  EXPECT_EQ(text_at(told, "/account/username"), "wei");
  EXPECT_EQ(text_at(told, "/account/phone"), "+8613800138000");
  EXPECT_EQ(text_at(told, "/travellers/0/document_number"), "11010519491231002X");
  EXPECT_EQ(text_at(told, "/orders/0/order_id"), order);
  EXPECT_EQ(text_at(told, "/all_orders"), "true");
  EXPECT_NE(text_at(told, "/invoices/0").find("2026-TEST-000001"), std::string::npos);
}

TEST(own_travellers, are_named_chosen_and_taken_off) {
  auto c = customer{};
  c.buy();
  c.world.advance(milliseconds{1});  // the list is in order of creation
  auto const named = c.client.post("/api/v1/me/travellers", passenger(1), as(c.wei));
  ASSERT_EQ(named.status, 201) << named.body;
  auto const list = [&] { return c.client.get("/api/v1/me/travellers", as(c.wei)); };
  EXPECT_EQ(text_at(list(), "/travellers/0/name"), "王伟") << "bought for";
  EXPECT_EQ(text_at(list(), "/travellers/1/document_number"), "PX000001");
  auto const contract = load_contract();
  auto const& schema = contract.at("components").at("schemas").as_object();
  EXPECT_EQ(difference(contract, schema.at("Travellers").as_object(), parsed(list())), "");
  EXPECT_EQ(difference(contract, schema.at("KnownTraveller").as_object(), parsed(named)), "");

  auto const wrong =
      c.client.post("/api/v1/me/travellers",
                    R"({"name":"A","document_type":"passport","document_number":"?"})", as(c.wei));
  EXPECT_EQ(text_at(wrong, "/field"), "document_number");
  auto const address = "/api/v1/me/travellers/" + text_at(named, "/traveller_id");
  EXPECT_EQ(c.client.request("DELETE", address, "", as(c.world.sign_up("lina"))).status, 404);
  EXPECT_EQ(c.client.request("DELETE", address, "", as(c.wei)).status, 204);
  EXPECT_EQ(parsed(list()).at("travellers").as_array().size(), 1U);
}

TEST(erasure, waits_for_what_is_open_and_leaves_orders_without_names) {
  auto c = customer{};
  auto const staff = c.world.hire("staff");
  auto const order = c.buy();
  EXPECT_EQ(text_at(c.leave(), "/code"), "journeys_ahead");
  c.world.advance(std::chrono::hours{3 * 24});
  c.wei = c.world.sign_in("wei");
  EXPECT_EQ(text_at(c.leave("wrong horse"), "/code"), "wrong_credentials");
  EXPECT_EQ(c.client.get("/api/v1/me/data", as(c.wei)).status, 200) << "still there";
  ASSERT_EQ(c.leave().status, 204);
  EXPECT_EQ(c.client.get("/api/v1/me/data", as(c.wei)).status, 401);
  auto const left = c.client.get("/api/v1/admin/orders/" + order, as(c.world.sign_in("staff")));
  ASSERT_EQ(left.status, 200) << left.body;
  EXPECT_EQ(text_at(left, "/tickets/0/passenger/name"), "");
  EXPECT_EQ(text_at(left, "/tickets/0/passenger/document_type"), "null");
  EXPECT_EQ(text_at(left, "/tickets/0/service"), "G1");
}

TEST(erasure, takes_letters_along_but_not_those_of_who_may_not_leave) {
  auto c = customer{};
  auto const staff = c.world.hire("staff");
  c.world.lose_letter("wei@example.com");
  c.world.lose_letter("staff@example.com");
  auto const refused = c.client.post(
      "/api/v1/me/erasure", R"({"username":"staff","password":"correct horse"})", as(staff));
  EXPECT_EQ(text_at(refused, "/code"), "not_allowed") << refused.body;
  auto const letters = [&] { return c.client.get("/api/v1/admin/letters", as(staff)).body; };
  EXPECT_NE(letters().find("w***@example.com"), std::string::npos) << letters();
  ASSERT_EQ(c.leave().status, 204);
  EXPECT_EQ(letters().find("w***@example.com"), std::string::npos) << letters();
  EXPECT_NE(letters().find("s***@example.com"), std::string::npos) << letters();
}

TEST(erasure, keeps_emails_to_an_address_that_a_walk_in_gave_too) {
  auto c = customer{};
  auto const staff = c.world.hire("staff");
  auto sale = order_body(departure());
  sale.insert(1, R"("email":"wei@example.com",)");
  ASSERT_EQ(c.client.post("/api/v1/admin/counter/orders", sale, as(staff, "sale")).status, 201);
  c.world.lose_letter("wei@example.com");
  ASSERT_EQ(c.leave().status, 204);
  EXPECT_TRUE(c.client.get("/api/v1/admin/letters", as(staff)).body.contains("w***@example.com"));
}

TEST(staff, sees_names_only_where_it_asks_for_them_and_is_written_down) {
  auto c = customer{};
  auto const staff = c.world.hire("staff");
  auto const order = "/api/v1/admin/orders/" + c.buy();
  EXPECT_EQ(text_at(c.client.get(order, as(staff)), "/tickets/0/passenger/name"), "王*");
  auto const whole = c.client.get(order + "/passengers", as(staff));
  EXPECT_EQ(text_at(whole, "/passengers/0/name"), "王伟") << whole.body;
  EXPECT_EQ(text_at(whole, "/passengers/0/document_number"), "11010519491231002X");
  auto const book = c.client.get("/api/v1/admin/logbook", as(staff)).body;
  EXPECT_NE(book.find("GET " + order + "/passengers"), std::string::npos) << book;
  EXPECT_EQ(book.find("11010519491231002X"), std::string::npos);
}

}  // namespace
}  // namespace chepiao::test::personal_data_tests
