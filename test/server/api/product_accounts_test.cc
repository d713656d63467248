#include <chrono>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "test/server/api/product_search_shop.h"

// An account's travellers, lists, data and watch jobs, with products.

namespace chepiao::test::product_accounts_tests {
namespace {

constexpr auto kSenior =
    R"({"name":"Old Li","document_type":"passport","document_number":"PX999999","type":"senior")";
constexpr auto kWithBike = R"(,"extras":[{"code":"bike"}]})";

class product_accounts : public product_search_shop {
 protected:
  std::string pay(http_response const& held) {
    auto const id = text_at(held, "/order_id");
    post("/orders/" + id + "/payments", R"({"method":"sandbox"})", 200);
    return id;
  }
  std::string buy_pass() {
    return pay(post("/card-orders", R"({"product":"week","holder":)" + kWei + "}", 201));
  }
  std::string buy_gift_card() { return pay(post("/card-orders", R"({"product":"gift"})", 201)); }
  std::string ids_of_trips(std::string const& when) {
    auto out = std::string{};
    auto const all = parsed(get("/trips?when=" + when));
    for (auto const& each : all.at("orders").as_array()) {
      out += each.at("order_id").as_string();
    }
    return out;
  }

  http_response watch(std::string const& passengers, std::string const& more, int status = 201) {
    return post("/watch-jobs",
                R"({"dates":["2026-11-23"],"ways":[{"from":"Aton","to":"Cton"}],)"
                R"("classes":["second"],"passengers":[)" +
                    passengers + "]" + more + "}",
                status);
  }
  // The pipeline answers on threads of its own.
  http_response jobs_once_they_have(char const* field) {
    auto const until = std::chrono::steady_clock::now() + seconds{10};
    for (;;) {
      world.look_around();
      auto jobs = get("/watch-jobs");
      if (text_at(jobs, std::string{"/watch_jobs/0/"} + field) != "null" ||
          std::chrono::steady_clock::now() > until) {
        return jobs;
      }
    }
  }
  http_response order_of_job(char const* field = "order_id") {
    return get("/orders/" +
               text_at(jobs_once_they_have(field), std::string{"/watch_jobs/0/"} + field));
  }
  void define_promo(std::string const& terms) {
    auto const made = client.post("/api/v1/admin/promo-codes", R"({"code":"TEN",)" + terms + "}",
                                  as(world.hire("boss"), "promo"));
    ASSERT_EQ(made.status, 201) << made.body;
  }
};

TEST_F(product_accounts, a_saved_traveller_keeps_the_operators_type) {
  EXPECT_EQ(text_at(post("/me/travellers", std::string{kSenior} + kWithBike, 422), "/field"),
            "extras");
  post("/me/travellers", std::string{kSenior} + "}", 201);
  world.restart();
  client = world.connect();
  EXPECT_EQ(text_at(get("/me/travellers"), "/travellers/0/type"), "senior");
  EXPECT_EQ(text_at(get("/me/data"), "/travellers/0/type"), "senior");
}

TEST_F(product_accounts, a_pass_is_upcoming_until_it_ends_and_a_gift_card_is_past) {
  auto const pass = buy_pass();
  auto const gift = buy_gift_card();
  auto const trip = pay(order(leg(0, "Aton", "Cton", "flex")));
  EXPECT_EQ(ids_of_trips("upcoming"), trip + pass);
  EXPECT_EQ(ids_of_trips("past"), gift);
  EXPECT_EQ(text_at(get("/bookings?when=upcoming"), "/bookings/1/orders/0/card/code"), "week");
  EXPECT_EQ(text_at(get("/bookings/" + pass), "/money/paid/amount"), "7000");
  EXPECT_EQ(parsed(get("/me/data")).at("orders").as_array().size(), 3U);
  world.advance(std::chrono::days{7});
  token = world.sign_in("wei");
  EXPECT_EQ(ids_of_trips("upcoming"), "");
}

TEST_F(product_accounts, a_booking_shows_vouchers_own_types_and_other_extras) {
  auto const code = text_at(get("/orders/" + buy_gift_card() + "/voucher"), "/code");
  auto const held = order(leg(0, "Aton", "Cton", "flex"), std::string{kSenior} + "}");
  auto const id = text_at(held, "/order_id");
  post("/orders/" + id + "/vouchers", R"({"code":")" + code + R"("})", 200);
  pay(held);
  pay(post("/orders/" + id + "/extras",
           fmt::format(R"({{"tickets":[{{"ticket_id":"{}-1"{}]}})", id, kWithBike), 201));
  auto const booking = get("/bookings/" + id);
  EXPECT_EQ(parsed(booking).at("journeys").as_array().size(), 1U);
  EXPECT_EQ(text_at(booking, "/journeys/0/status"), "confirmed");
  EXPECT_EQ(text_at(booking, "/journeys/0/passengers/0/type"), "senior");
  EXPECT_EQ(text_at(booking, "/money/paid/amount"), "1980");
  EXPECT_EQ(text_at(booking, "/money/history/0/total/amount"), "1000");
  EXPECT_EQ(parsed(get("/statement")).at("lines").as_array().size(), 4U);
}

TEST_F(product_accounts, only_a_pass_that_can_be_used_blocks_erasure) {
  auto const erase = [&] {
    return client.post("/api/v1/me/erasure", R"({"username":"wei","password":"correct horse"})",
                       as(token));
  };
  buy_gift_card();
  auto const pass = buy_pass();
  EXPECT_EQ(text_at(erase(), "/code"), "journeys_ahead");
  post("/orders/" + pass + "/refunds", "{}", 200);
  EXPECT_EQ(erase().status, 204);
}

TEST_F(product_accounts, a_watch_job_waits_for_its_extra_and_survives_a_restart) {
  define_promo(R"("percent_off":10)");
  auto const rival = order(leg(0, "Aton", "Cton", "flex"),
                           passenger(1).substr(0, passenger(1).size() - 1) + kWithBike);
  auto const job = watch(std::string{kSenior} + kWithBike,
                         R"(,"services":["G1"],"product":"saver","promo_code":" ten ")");
  EXPECT_EQ(text_at(job, "/wish/extras"), R"([{"passenger":0,"code":"bike","quantity":1}])");
  world.look_around();
  world.restart();
  client = world.connect();
  EXPECT_EQ(text_at(get("/watch-jobs"), "/watch_jobs/0/status"), "WATCHING");
  post("/orders/" + text_at(rival, "/order_id") + "/cancel", "{}", 200);
  auto const made = order_of_job();
  EXPECT_EQ(text_at(made, "/tickets/0/product/code"), "saver");
  EXPECT_EQ(text_at(made, "/promo_code"), "TEN");
  EXPECT_EQ(text_at(made, "/total/amount"), "930");  // 2000 at 70 %, 50 % and 90 %, and 300
}

TEST_F(product_accounts, a_watch_job_orders_without_a_promo_code_that_is_refused) {
  define_promo(R"("percent_off":10,"minimum_total":900000)");
  watch(kWei, R"(,"promo_code":"TEN")");
  EXPECT_EQ(text_at(order_of_job(), "/total/amount"), "2400");
  EXPECT_EQ(text_at(get("/watch-jobs"), "/watch_jobs/0/news/1/why/code"),
            "promo_code_below_minimum");
}

TEST_F(product_accounts, a_watch_job_joins_the_waitlist_with_its_type_and_promo_code) {
  define_promo(R"("percent_off":10)");
  pay(order(leg(0, "Aton", "Cton", "flex"),
            fmt::format("{},{},{},{}", passenger(1), passenger(2), passenger(3), passenger(4))));
  watch(std::string{kSenior} + "}", R"(,"services":["G1"],"waitlist":true,"promo_code":"TEN")");
  EXPECT_EQ(text_at(order_of_job("waitlist_order_id"), "/due/amount"), "1512");
}

TEST_F(product_accounts, a_watch_job_that_cannot_buy_its_products_is_refused) {
  EXPECT_EQ(text_at(watch(kWei, R"(,"product":"none")", 404), "/code"), "unknown_product");
  EXPECT_EQ(text_at(watch(kWei, R"(,"promo_code":"NONE")", 404), "/code"), "unknown_promo_code");
  EXPECT_EQ(text_at(watch(kWei, R"(,"product":"saver","waitlist":true)", 409), "/field"),
            "waitlist");
}

TEST(bot_mitigation, takes_neither_a_voucher_nor_an_extra_for_a_new_order) {
  auto rules = guard_rules{};
  rules.risks.grades = {0, 10, 1'000, 1'000, 1'000};  // one finding is enough for a challenge
  rules.risks.gathered_seats = 2;
  auto world = shop{shop::generous(), world_with_fares(), rules};
  auto const boss = world.hire("boss");
  auto const wei = world.sign_up("wei");
  auto client = world.connect();
  auto const post = [&](std::string const& path, std::string const& body, char const* key) {
    return client.post("/api/v1" + path, body, as(wei, key));
  };
  auto const voucher = client.post("/api/v1/admin/vouchers", R"({"amount":90000,"reason":"Late"})",
                                   as(boss, "issue"));
  auto const code = R"({"code":")" + text_at(voucher, "/code") + R"("})";
  world.advance(std::chrono::minutes{1});
  auto const id = text_at(post("/orders", order_body(departure()), "hold"), "/order_id");

  post("/voucher-checks", code, "check");  // an order right after this would look hasty
  EXPECT_EQ(post("/orders/" + id + "/vouchers", code, "pay").status, 200);
  auto const extras = fmt::format(R"({{"tickets":[{{"ticket_id":"{}-1"{}]}})", id, kWithBike);
  EXPECT_EQ(post("/orders/" + id + "/extras", extras, "bike").status, 201);
  world.advance(std::chrono::minutes{1});
  EXPECT_EQ(post("/orders", order_body(departure(1)), "next").status, 201);
}

}  // namespace
}  // namespace chepiao::test::product_accounts_tests
