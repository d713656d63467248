#include <string>

#include <gtest/gtest.h>

#include "test/server/api/contract.h"
#include "test/server/api/shop.h"

namespace chepiao::test::waitlist_tests {
namespace {

std::string wish(std::string const& departure_id, std::string_view place_class = "first") {
  return fmt::format(R"({{"departure_id":"{}","from":"Aton","to":"Cton","class":"{}"}})",
                     departure_id, place_class);
}

std::string request_body(std::string const& wishes,
                         std::string const& passengers = passenger(9),
                         std::string const& more = "") {
  return R"({"wishes":[)" + wishes + R"(],"passengers":[)" + passengers + "]" + more + "}";
}

// First class of G1 has one seat; somebody has it.
class waitlist_api : public testing::Test {
 protected:
  waitlist_api() {
    auto const held =
        client.post("/api/v1/orders",
                    order_body(departure(), "Aton", "Cton", passenger(1), "first"), as(owner, "h"));
    sold = "/api/v1/orders/" + text_at(held, "/order_id");
    client.post(sold + "/payments", R"({"method":"sandbox"})", as(owner, "p"));
  }
  http_response join(std::string const& body, std::string const& key = "j") {
    return client.post("/api/v1/waitlist", body, as(waiting, key));
  }
  std::string refusal_of(std::string const& body) {
    auto const answer = join(body, "r" + std::to_string(++tries));
    return answer.status >= 400 ? text_at(answer, "/code") : std::to_string(answer.status);
  }

  shop world;
  http_client client = world.connect();
  std::string owner = world.sign_up("owner");
  std::string waiting = world.sign_up("waiting");
  std::string sold;
  int tries = 0;
};

TEST_F(waitlist_api, waits_pays_and_gets_the_seat_that_comes_back) {
  auto const joined = join(request_body(wish(departure())));
  ASSERT_EQ(joined.status, 201) << joined.body;
  EXPECT_EQ(text_at(joined, "/status"), "INIT");
  EXPECT_EQ(text_at(joined, "/waits_for/deposit/amount"), "3200") << "first class";
  auto const order = "/api/v1/orders/" + text_at(joined, "/order_id");
  EXPECT_EQ(joined.header("location"), order);
  auto const contract = load_contract();
  auto const& schema = contract.at("components").at("schemas").at("Order").as_object();
  EXPECT_EQ(difference(contract, schema, parsed(joined)), "");

  ASSERT_EQ(client.post(order + "/payments", R"({"method":"sandbox"})", as(waiting, "p")).status,
            200);
  auto const queued = client.get(order, as(waiting));
  EXPECT_EQ(text_at(queued, "/status"), "PAID");
  EXPECT_EQ(text_at(queued, "/waits_for/wishes/0/ahead"), "0");
  EXPECT_EQ(difference(contract, schema, parsed(queued)), "");
  auto const map = client.get("/api/v1/departures/" + departure() + "/seats?class=first");
  EXPECT_EQ(text_at(map, "/waiting"), "1");

  ASSERT_EQ(client.post(sold + "/refunds", "{}", as(owner, "b")).status, 200);
  auto const granted = client.get(order, as(waiting));
  EXPECT_EQ(text_at(granted, "/status"), "TICKETED");
  EXPECT_EQ(text_at(granted, "/tickets/0/class"), "first");
  EXPECT_EQ(text_at(granted, "/waits_for/wishes/0/ahead"), "null");
  EXPECT_EQ(difference(contract, schema, parsed(granted)), "");
  auto const listed = client.get("/api/v1/orders", as(waiting));
  EXPECT_EQ(listed.body, R"({"orders":[)" + granted.body + R"(],"next_cursor":null})");
}

TEST_F(waitlist_api, gives_the_deposit_back_to_who_cancels) {
  auto const order =
      "/api/v1/orders/" + text_at(join(request_body(wish(departure()))), "/order_id");
  client.post(order + "/payments", R"({"method":"sandbox"})", as(waiting, "p"));
  auto const gone = client.post(order + "/cancel", "{}", as(waiting, "c"));
  ASSERT_EQ(gone.status, 200) << gone.body;
  EXPECT_EQ(text_at(gone, "/status"), "CANCELLED");
  EXPECT_EQ(text_at(gone, "/refunded/amount"), "3200");
}

TEST_F(waitlist_api, tells_whether_trains_that_are_added_will_do) {
  EXPECT_EQ(text_at(join(request_body(wish(departure()))), "/waits_for/added_trains"), "false");
  client.post(
      "/api/v1/orders/" + text_at(join(request_body(wish(departure()))), "/order_id") + "/cancel",
      "{}", as(waiting, "c"));
  auto const joined =
      join(request_body(wish(departure()), passenger(9), R"(,"added_trains":true)"), "j2");
  EXPECT_EQ(text_at(joined, "/waits_for/added_trains"), "true") << joined.body;
  EXPECT_EQ(refusal_of(request_body(wish(departure()), passenger(9), R"(,"added_trains":1)")),
            "invalid_field");
}

TEST_F(waitlist_api, answers_the_same_key_the_same) {
  auto const first = join(request_body(wish(departure())));
  auto const again = join(request_body(wish(departure())));
  EXPECT_EQ(again.body, first.body);
  EXPECT_EQ(again.header("idempotency-replayed"), "true");
  EXPECT_EQ(text_at(join(request_body(wish(departure()), passenger(8))), "/code"),
            "idempotency_key_reused");
}

TEST_F(waitlist_api, refuses_each_wrong_request_with_its_own_code) {
  auto const good = wish(departure());
  EXPECT_EQ(refusal_of(request_body(wish(departure(1)))), "unknown_class");
  EXPECT_EQ(refusal_of(request_body(wish(departure(), "second"))), "seats_available");
  EXPECT_EQ(refusal_of(request_body(good + "," + good)), "duplicate_wish");
  EXPECT_EQ(refusal_of(request_body("")), "invalid_field");
  EXPECT_EQ(refusal_of(request_body(good, passenger(1) + "," + passenger(2))),
            "too_many_passengers");
  EXPECT_EQ(refusal_of(request_body(good, passenger(2), R"(,"cut_off":"5h")")), "invalid_field");
  EXPECT_EQ(refusal_of(request_body(good, passenger(2), R"(,"cut_off":"2d")")), "waitlist_closed");
  EXPECT_EQ(refusal_of(request_body(good, passenger(2),
                                    R"(,"cut_off":"6h","ends_at":"2026-11-22T12:00:00+08:00")")),
            "invalid_field");
  EXPECT_EQ(refusal_of(request_body(good, passenger(2), R"(,"ends_at":"tomorrow")")),
            "invalid_field");
  auto many = good;
  for (auto i = 0; i < 60; ++i) {
    many += "," + good;
  }
  EXPECT_EQ(refusal_of(request_body(many)), "too_many_wishes");
  EXPECT_EQ(client.post("/api/v1/waitlist", request_body(good), {{"Idempotency-Key", "x"}}).status,
            401);
  EXPECT_EQ(
      refusal_of(request_body(good, passenger(2), R"(,"ends_at":"2026-11-22T12:00:00+08:00")")),
      "201");
}

}  // namespace
}  // namespace chepiao::test::waitlist_tests
