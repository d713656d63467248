#include <string>

#include <gtest/gtest.h>

#include "test/server/api/shop.h"

// Who may travel on one order, and on which places.

namespace chepiao::test::party_tests {
namespace {

sale_limits strict() {
  auto limits = sale_limits{};
  limits.unpaid_orders_per_account_max = 100;
  return limits;
}

// A child with a resident's card that bears this birth date.
std::string child_born(std::string const& yyyymmdd, std::string const& more = "") {
  constexpr auto kWeights = std::array{7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2};
  auto number = "110105" + yyyymmdd + "123";
  auto sum = std::size_t{0};
  for (auto i = std::size_t{0}; i < kWeights.size(); ++i) {
    sum += static_cast<std::size_t>(kWeights[i] * (number[i] - '0'));
  }
  number += "10X98765432"[sum % 11];
  return fmt::format(
      R"({{"name":"小明","document_type":"resident_id","document_number":"{}","type":"child"{}}})",
      number, more);
}

// G1 leaves tomorrow, 2026-11-23.
struct desk {
  shop world{strict()};
  std::string token = world.sign_up("wei");
  http_client client = world.connect();
  int asked = 0;

  http_response hold(std::string const& passengers, std::string const& leg = "") {
    auto body = order_body(departure(), "Aton", "Cton", passengers);
    body.insert(body.find("}]"), leg);
    return post(body);
  }
  http_response post(std::string const& body) {
    return client.post("/api/v1/orders", body, as(token, "k" + std::to_string(++asked)));
  }
  std::string code(http_response const& told) { return text_at(told, "/code"); }
};

TEST(a_child, does_not_travel_alone) {
  auto d = desk{};
  auto const alone = d.hold(child_born("20160101"));
  EXPECT_EQ(alone.status, 422);
  EXPECT_EQ(d.code(alone), "child_alone");
  auto const adult = d.hold(kWei);
  ASSERT_EQ(adult.status, 201) << adult.body;
  auto body = order_body(departure(), "Aton", "Cton", child_born("20160101"));
  body.insert(body.size() - 1, R"(,"accompanies":")" + text_at(adult, "/order_id") + "\"");
  EXPECT_EQ(d.post(body).status, 201);
}

TEST(a_child, is_a_child_until_the_fourteenth_birthday) {
  auto d = desk{};
  auto const grown = d.hold(kWei + "," + child_born("20121123"));
  EXPECT_EQ(grown.status, 422);
  EXPECT_EQ(d.code(grown), "age_does_not_fit");
  EXPECT_EQ(text_at(grown, "/field"), "passengers[1].type");
  EXPECT_EQ(d.hold(kWei + "," + child_born("20121124")).status, 201);
}

TEST(a_child, sits_on_a_lap_until_the_sixth_birthday) {
  auto d = desk{};
  auto const grown = d.hold(kWei + "," + child_born("20201123", R"(,"on_lap":true)"));
  EXPECT_EQ(d.code(grown), "age_does_not_fit");
  EXPECT_EQ(text_at(grown, "/field"), "passengers[1].on_lap");
  auto const held = d.hold(kWei + "," + child_born("20201124", R"(,"on_lap":true)"));
  ASSERT_EQ(held.status, 201) << held.body;
  EXPECT_EQ(text_at(held, "/tickets/0/place"), "seat");
  EXPECT_EQ(text_at(held, "/tickets/1/place"), "lap");
  EXPECT_EQ(text_at(held, "/tickets/1/seat"), "");
  EXPECT_EQ(text_at(held, "/tickets/1/price/amount"), "0");
}

TEST(a_document, has_one_ticket_for_a_departure_whoever_buys_it) {
  auto d = desk{};
  ASSERT_EQ(d.hold(kWei).status, 201);
  auto const other = d.world.sign_up("maria");
  auto const again =
      d.client.post("/api/v1/orders", order_body(departure(), "Bton", "Cton"), as(other, "k"));
  EXPECT_EQ(again.status, 409);
  EXPECT_EQ(d.code(again), "ticket_exists");
  EXPECT_EQ(text_at(again, "/field"), "passengers[0].document_number");
}

// Only an order tells that somebody is on the train already: a price leaves no trace of who asked.
TEST(a_document, does_not_tell_by_a_price_where_its_holder_travels) {
  auto d = desk{};
  ASSERT_EQ(d.hold(kWei).status, 201);
  auto const curious = d.world.sign_up("maria");
  auto const price = d.client.post("/api/v1/order-quotes", order_body(departure()), as(curious));
  EXPECT_EQ(price.status, 200) << price.body;
}

TEST(an_account, that_cancelled_three_times_waits_until_midnight) {
  auto d = desk{};
  for (auto i = 0; i < 3; ++i) {
    auto const held = d.hold(kWei);
    ASSERT_EQ(held.status, 201) << held.body;
    d.client.post("/api/v1/orders/" + text_at(held, "/order_id") + "/cancel", "",
                  as(d.token, "c" + std::to_string(i)));
  }
  auto const refused = d.hold(kWei);
  EXPECT_EQ(refused.status, 409);
  EXPECT_EQ(d.code(refused), "too_many_cancellations");
}

TEST(places, are_cut_where_nobody_sits_all_the_way) {
  auto d = desk{};
  // First class has one seat: taken from Aton to Bton, and from Bton on another is asked for.
  auto const seats = [&](int n) {
    auto out = std::string{};
    for (auto i = 0; i < n; ++i) {
      out += (i > 0 ? "," : "") + passenger(10 * d.asked + i);
    }
    return out;
  };
  auto const named = [&](std::string_view from, std::string_view to, std::string_view label) {
    auto body = order_body(departure(), from, to, passenger(100 + d.asked));
    body.insert(body.find("}]"), fmt::format(R"(,"seats":[{{"coach":"01","seat":"{}"}}])", label));
    return d.post(body);
  };
  ASSERT_EQ(named("Aton", "Bton", "01A").status, 201);
  ASSERT_EQ(named("Bton", "Cton", "01B").status, 201);
  ASSERT_EQ(d.hold(seats(2)).status, 201);
  EXPECT_EQ(d.code(d.hold(passenger(900))), "sold_out");
  auto const found = d.client.get("/api/v1/journeys?from=Aton&to=Cton&date=2026-11-23");
  EXPECT_EQ(text_at(found, "/journeys/0/classes/0/available"), "0");
  EXPECT_EQ(text_at(found, "/journeys/0/classes/0/relay"), "2");
  auto const held = d.hold(passenger(901), R"(,"relay":2)");
  ASSERT_EQ(held.status, 201) << held.body;
  EXPECT_EQ(text_at(held, "/tickets/0/seat"), "01B");
  EXPECT_EQ(text_at(held, "/tickets/1/seat"), "01A");
  EXPECT_EQ(text_at(held, "/tickets/1/leg"), "1");
}

TEST(places, that_are_wished_strictly_are_those_or_none) {
  auto d = desk{};
  auto const held = d.hold(kWei, R"(,"wish":"1B")");
  ASSERT_EQ(held.status, 201) << held.body;
  EXPECT_EQ(text_at(held, "/tickets/0/seat"), "01B");
  EXPECT_EQ(d.code(d.hold(passenger(1), R"(,"wish":"2C strictly")")), "wish_not_met");
  EXPECT_EQ(d.code(d.hold(passenger(2), R"(,"wish":"a throne")")), "invalid_field");
}

TEST(places, to_stand_are_not_sold_where_nobody_may_stand) {
  auto d = desk{};
  EXPECT_EQ(d.code(d.hold(kWei, R"(,"standing":"only")")), "sold_out");
  EXPECT_EQ(d.code(d.hold(kWei, R"(,"standing":"perhaps")")), "invalid_field");
  EXPECT_EQ(d.code(d.hold(kWei, R"(,"relay":9)")), "invalid_field");
}

}  // namespace
}  // namespace chepiao::test::party_tests
