// The definitions of products and passenger types, and their price rule.

#include "catalog/fare/products.h"

#include <string>

#include <gtest/gtest.h>

#include "catalog/fare/passenger_fare.h"
#include "catalog/fare/passenger_types.h"
#include "catalog/feed/import_report.h"

namespace chepiao::products_tests {
namespace {

// The reason after "products.toml, line 1, product: ", or "ok".
std::string reason_against(std::string const& toml) {
  try {
    product_book::parse(toml, "products.toml");
    return "ok";
  } catch (unusable_feed const& error) {
    EXPECT_EQ(error.code(), "bad_products");
    auto const text = std::string{error.what()};
    return text.substr(text.find(": ") + 2);
  }
}

TEST(product_definitions, that_contradict_themselves_are_refused_with_their_key) {
  struct example {
    char const* key;
    char const* product;
  };
  for (auto const [key, product] : {
           example{"code", R"(code = "Saver!")"},
           example{"code", R"(code = "standard")"},
           example{"capacity", R"(code = "a", default = true, capacity = 5)"},
           example{"days_ahead_min", R"(code = "a", default = true, days_ahead_min = 2)"},
           example{"on_sale", R"(code = "a", default = true, on_sale = false)"},
           example{"default", R"(code = "a", kind = "extra", default = true)"},
           example{"rides", R"(code = "a", rides = 10)"},
           example{"amount", R"(code = "a", kind = "pass", valid_days = 30)"},
           example{"valid_days", R"(code = "a", kind = "pass", amount = 100)"},
           example{"classes", R"(code = "a", kind = "gift_card", amount = 1, classes = ["x"])"},
           example{"per_ticket_max",
                   R"(code = "a", kind = "extra", capacity = 2, per_ticket_max = 3)"},
           example{"seats", R"(code = "a", seats = ["01A"])"},
           example{"seats",
                   R"(code = "a", kind = "extra", category = "seat_choice", seats = ["01A"])"},
           example{"stations", R"(code = "a", stations = ["A"])"},
           example{"channels", R"(code = "a", channels = ["phone"])"},
           example{"sold_until", R"(code = "a", sold_from = 2027-02-01, sold_until = 2027-01-01)"},
           example{"travel_until",
                   R"(code = "a", sold_from = 2027-02-01, travel_until = 2027-01-01)"},
           example{"code", R"(code = "a" }, { code = "a", kind = "extra")"},
           example{"default", R"(code = "a", default = true }, { code = "b", default = true)"},
       }) {
    auto const reason = reason_against(std::string{"product = [{ "} + product + " }]");
    EXPECT_TRUE(reason.starts_with(key)) << product << ": " << reason;
  }
  EXPECT_TRUE(reason_against("discounts.group = [{ passengers_min = 5, percent = 10 },"
                             " { passengers_min = 9, percent = 5 }]")
                  .starts_with("percent"));
}

TEST(product_definitions, have_the_standard_fare_unless_another_is_the_default) {
  auto const with_saver = product_book::parse(R"(product = [{ code = "saver" }])", "p");
  EXPECT_EQ(with_saver.default_fare().name.code, "standard");
  EXPECT_EQ(with_saver.products.at(1).name, (coded_name{"saver", "Saver", "Saver"}));
  auto const own = product_book::parse(R"(product = [{ code = "flex", default = true }])", "p");
  EXPECT_EQ(own.products.size(), 1U);
  EXPECT_FALSE(own.is_plain());
  EXPECT_TRUE(product_book::parse("", "p").is_plain());
}

TEST(product_definitions, for_an_area_without_stations_are_not_on_sale_everywhere) {
  auto book = product_book::parse(R"(product = [{ code = "city", areas = ["gone"] }])", "p");
  book.bind(timetable{}, tariff{});
  EXPECT_FALSE(book.find("city", product_kind::fare)->is_on_sale);
}

TEST(shares_of_a_fare, are_never_rounded_past_the_fare_or_to_nothing) {
  auto const prices = tariff{};  // rounds to 50
  EXPECT_EQ(share_of_fare(prices, minor_units{140}, 90), minor_units{126});
  EXPECT_EQ(share_of_fare(prices, minor_units{55'300}, 75), minor_units{41'500});
  for (auto fare = 2; fare < 400; ++fare) {
    for (auto const percent : {50, 75, 90, 99}) {
      auto const reduced = count(share_of_fare(prices, minor_units{fare}, percent));
      EXPECT_TRUE(0 < reduced && reduced <= fare) << percent << " % of " << fare;
      EXPECT_GE(count(share_of_fare(prices, minor_units{fare}, 200 - percent)), fare);
    }
  }
}

TEST(offered_types, are_the_four_built_in_ones_until_the_operator_has_described_one) {
  auto prices = tariff{};
  prices.passengers = {{passenger_type::child, 50}};
  EXPECT_EQ(offered_passenger_types(prices).size(), 4U);
  prices.categories = {{.name = {"senior"}, .percent = 70}};
  auto const types = offered_passenger_types(prices);
  ASSERT_EQ(types.size(), 3U);
  EXPECT_EQ(types[1].percent, 50);
  EXPECT_EQ(types[2].name.code, "senior");
}

}  // namespace
}  // namespace chepiao::products_tests
