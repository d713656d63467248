#include <chrono>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "test/server/api/product_search_shop.h"

// Searches and settings show an operator's fares at the prices that orders pay.

namespace chepiao::test::product_search_tests {
namespace {

constexpr auto kSearch = "/api/v1/journeys?from=Aton&to=Cton&date=2026-11-23";

class product_search : public product_search_shop {};

TEST(one_fare, is_listed_as_standard_and_no_kinds_are_announced) {
  auto world = shop{};
  auto client = world.connect();
  EXPECT_EQ(text_at(client.get(kSearch), "/journeys/0/classes/0/products"),
            R"([{"code":"standard","price":{"amount":2000,"currency":"CNY"},)"
            R"("terms":{"refund":"free","change":"free"}}])");
  auto const settings = client.get("/api/v1/settings");
  EXPECT_EQ(text_at(settings, "/product_kinds"), "[]");
  EXPECT_EQ(text_at(settings, "/vouchers"), "false");
  EXPECT_EQ(text_at(settings, "/passes"), "false");
  EXPECT_EQ(text_at(settings, "/passenger_types/2/needs_document"), "true");
  EXPECT_EQ(text_at(settings, "/passenger_types/3/code"), "disabled");
}

TEST(cards_off_sale, are_still_taken) {
  auto network = shop_world();
  network.products = product_book::parse(R"(product = [
  { code = "week", kind = "pass", amount = 7000, valid_days = 7, on_sale = false },
  { code = "gift", kind = "gift_card", amount = 1000, on_sale = false },
])",
                                         "products.toml");
  auto world = shop{shop::generous(), std::move(network)};
  auto const settings = world.connect().get("/api/v1/settings");
  EXPECT_EQ(text_at(settings, "/product_kinds"), "[]");
  EXPECT_EQ(text_at(settings, "/passes"), "true");
  EXPECT_EQ(text_at(settings, "/vouchers"), "true");
}

TEST_F(product_search, a_watch_job_takes_a_senior_who_is_old_enough_on_each_day) {
  auto const watch = [&](std::string_view dates, int status) {
    return post(
        "/watch-jobs",
        fmt::format(R"({{"dates":[{}],"ways":[{{"from":"Aton","to":"Cton"}}],)"
                    R"("classes":["second"],"passengers":[{{"name":"王芳","type":"senior",)"
                    R"("document_type":"resident_id","document_number":"110105196111230029"}}]}})",
                    dates),
        status);
  };
  EXPECT_EQ(text_at(watch(R"("2026-11-22","2026-11-23")", 422), "/code"), "age_does_not_fit");
  watch(R"("2026-11-23")", 201);
}

TEST_F(product_search, settings_have_the_types_and_kinds) {
  auto const settings = client.get("/api/v1/settings");
  EXPECT_EQ(text_at(settings, "/product_kinds"), R"(["fare","extra","pass","gift_card"])");
  EXPECT_EQ(text_at(settings, "/vouchers"), "true");
  EXPECT_EQ(text_at(settings, "/child_age_limit"), "16");
  EXPECT_EQ(text_at(settings, "/children_need_adult"), "true");
  EXPECT_EQ(text_at(settings, "/passenger_types/2"),
            R"({"code":"senior","name":"老年","name_en":"Senior","percent":70,"age_min":65,)"
            R"("needs_companion":false,"needs_document":false,"trips_per_year":0})");
}

TEST_F(product_search, lists_the_same_fares_in_both_kinds_of_search) {
  for (auto const* const more : {"", "&passengers=1"}) {
    auto const found = client.get(std::string{kSearch} + more);
    EXPECT_EQ(text_at(found, "/journeys/0/classes/0/price/amount"), "2400");
    EXPECT_EQ(text_at(found, "/journeys/0/classes/0/products"),
              R"([{"code":"flex","price":{"amount":2400,"currency":"CNY"},)"
              R"("terms":{"refund":"free","change":"free"}},)"
              R"({"code":"saver","price":{"amount":1000,"currency":"CNY"},)"
              R"("terms":{"refund":"none","change":"fee"},"available":2}])");
    EXPECT_EQ(parsed(found).at_pointer("/journeys/0/classes/1/products").as_array().size(), 1U);
  }
  auto const at_counter = client.get(std::string{kSearch} + "&channel=counter&child_prices=true");
  EXPECT_EQ(text_at(at_counter, "/journeys/0/classes/0/products/2/code"), "staff");
  EXPECT_EQ(text_at(at_counter, "/journeys/0/classes/0/products/1/child_price/amount"), "500");
}

TEST_F(product_search, counts_a_contingent_and_goes_to_the_next_cheapest_fare) {
  auto const lowest = [&](char const* pointer) {
    return text_at(client.get("/api/v1/lowest-fares?from=Aton&to=Cton&date=2026-11-23&days=1&"
                              "arrive_by=10:00"),
                   pointer);
  };
  auto const cheapest = [&](int passengers) {
    return text_at(client.get(fmt::format("{}&passengers={}", kSearch, passengers)),
                   "/journeys/0/cheapest/products/0");
  };
  EXPECT_EQ(cheapest(2), "saver");
  EXPECT_EQ(cheapest(3), "flex");
  for (auto sold = 0; sold < 2; ++sold) {
    EXPECT_EQ(text_at(client.get(kSearch), "/journeys/0/classes/0/products/1/available"),
              std::to_string(2 - sold));
    EXPECT_EQ(lowest("/days/0/product"), "saver");
    EXPECT_EQ(lowest("/days/0/price/amount"), "1000");
    EXPECT_EQ(text_at(order(leg(0, "Aton", "Cton", "saver"), passenger(sold)), "/total/amount"),
              "1000");
  }
  EXPECT_EQ(text_at(client.get(kSearch), "/journeys/0/classes/0/products/1/available"), "0");
  EXPECT_EQ(lowest("/days/0/product"), "flex");
  EXPECT_EQ(lowest("/days/0/price/amount"), "2400");
}

TEST_F(product_search, cached_answers_follow_the_last_day_of_sale_and_the_terms) {
  auto const fares = [&] {
    return parsed(client.get(kSearch)).at_pointer("/journeys/0/classes/0/products").as_array();
  };
  EXPECT_EQ(fares().size(), 2U);
  world.advance(std::chrono::hours{18});  // 00:26 on the day of travel
  EXPECT_EQ(fares().size(), 1U);
  EXPECT_EQ(fares().at(0).at_pointer("/terms/refund"), "free");
  world.advance(std::chrono::hours{6});  // less than two hours are left
  EXPECT_EQ(fares().at(0).at_pointer("/terms/refund"), "fee");
}

TEST(terms_in_a_search, follow_the_time_kind_and_number_of_each_train) {
  auto network = small_world{};
  auto hour = 8;
  for (auto const* const number : {"G1", "G2", "K3", "G4", "G5"}) {
    network.add({.number = number,
                 .stops = {"Aton", "Cton"},
                 .classes = {{.code = "second", .seats = 9}},
                 .departs_s = 3600 * hour++});
  }
  // G1 leaves in 25 hours and 34 minutes.
  for (auto const* const selector : {R"(kinds = ["K"])", R"(numbers = ["K3"])"}) {
    auto with_rules = network;
    with_rules.after_sale = rulebook::parse(std::string{R"(set = [
  { id = 1, name = "none", valid_from = 2020-01-01, )"} +
                                                selector + R"( },
  { id = 2, name = "rest", valid_from = 2020-01-01, refund = { tiers = [
    { at_least = "26h", percent = 0 }, { at_least = "0h", percent = 20 }] } },
])",
                                            "rules.toml");
    with_rules.finish();
    auto world = shop{shop::generous(), std::move(with_rules)};
    auto const found = world.connect().get(kSearch);
    auto refunds = std::string{};
    for (auto i = 0; i < 5; ++i) {
      refunds +=
          text_at(found, fmt::format("/journeys/{}/classes/0/products/0/terms/refund", i)) + ' ';
    }
    EXPECT_EQ(refunds, "fee free none free free ") << selector;
  }
}

TEST_F(product_search, terms_are_those_of_the_product) {
  auto const terms = [&](std::string const& query) {
    return client.get("/api/v1/departures/" + departure() + "/terms?" + query);
  };
  EXPECT_EQ(text_at(terms(""), "/refunds/0/percent"), "0");
  EXPECT_EQ(text_at(terms("product=saver"), "/refunds"), "[]");
  EXPECT_EQ(text_at(terms("product=gone"), "/code"), "unknown_product");
  EXPECT_EQ(terms("product=gone&sold_at=2026-11-01T00:00:00Z").status, 200);
  EXPECT_EQ(text_at(terms("prices=2400,2400&non_refundable=1000"), "/refunds/0/fee/amount"),
            "1000");
  EXPECT_EQ(text_at(terms("non_refundable=1000"), "/code"), "invalid_field");
}

TEST_F(product_search, a_journey_has_the_fares_of_all_its_legs) {
  auto const found = client.get("/api/v1/journeys?from=Aton&to=Eton&date=2026-11-23&changes=1");
  EXPECT_EQ(text_at(found, "/journeys/0/classes/0/products"),
            R"([{"code":"flex","price":{"amount":3600,"currency":"CNY"},)"
            R"("terms":{"refund":"free","change":"free"}}])");
  EXPECT_EQ(text_at(found, "/journeys/0/cheapest/products"), R"(["saver","flex"])");
  EXPECT_EQ(text_at(found, "/journeys/0/cheapest/price/amount"), "2200");
}

TEST_F(product_search, a_transfer_fare_costs_the_same_in_the_search_and_in_the_order) {
  auto flat = world_with_fares();
  auto& fare = flat.prices.areas.fares.emplace_back();
  fare.leg_group = 0;
  fare.amount = minor_units{1990};
  flat.prices.areas.leg_groups = {"flat"};
  flat.prices.areas.transfers = {{.from_group = 0, .to_group = 0}};
  flat.prices.build_index();
  world.reimport(std::move(flat));
  client = world.connect();
  auto const found = client.get("/api/v1/journeys?from=Aton&to=Eton&date=2026-11-23&changes=1");
  auto const onward = "," + leg(3, "Cton", "Eton", "flex");
  EXPECT_EQ(text_at(found, "/journeys/0/classes/0/price/amount"), "2388");
  EXPECT_EQ(text_at(found, "/journeys/0/classes/0/products/0/price/amount"), "2388");
  EXPECT_EQ(text_at(order(leg(1, "Aton", "Cton", "flex") + onward), "/total/amount"), "2388");
  EXPECT_EQ(text_at(order(leg(1, "Aton", "Cton", "saver") + onward), "/total/amount"),
            text_at(found, "/journeys/0/cheapest/price/amount"));
}

}  // namespace
}  // namespace chepiao::test::product_search_tests
