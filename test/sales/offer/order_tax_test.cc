#include "sales/offer/order_tax.h"

#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "sales/offer/earlier_tax.h"

namespace chepiao::order_tax_tests {
namespace {

constexpr auto kSoldOn = service_day{100};

tax_rules german_rules() {
  return {.home = "DE",
          .rates = {{.from = {0}, .permille = 190},
                    {.from = {0}, .permille = 70, .up_to_km = 50},
                    {.from = {0}, .permille = 50, .up_to_km = 10},
                    {.from = {0}, .permille = 0, .cross_border = true},
                    {.from = {0}, .permille = 130, .products = {"bike"}},
                    {.from = {0}, .permille = 100, .country = "AT"},
                    {.from = {200}, .permille = 160}}};
}

held_ticket ticket_of(std::int64_t price) {
  auto out = held_ticket{};
  out.price = minor_units{price};
  return out;
}

std::string text_of_lines(std::vector<tax_line> const& lines) {
  auto out = std::string{};
  for (auto const& l : lines) {
    out += fmt::format("{}{} {}+{};", l.rate.country, l.rate.permille, count(l.base), count(l.tax));
  }
  return out;
}

TEST(tax_rates, go_by_product_then_border_then_distance_then_day) {
  auto const rules = german_rules();
  auto const permille = [&](taxed_supply const& supply) { return rules.rate_of(supply).permille; };
  EXPECT_EQ(permille({.sold_on = kSoldOn}), 190);
  EXPECT_EQ(permille({.sold_on = {200}}), 160);
  EXPECT_EQ(permille({.sold_on = {200}, .metres = 50'000}), 70);
  EXPECT_EQ(permille({.sold_on = kSoldOn, .metres = 50'001}), 190);
  EXPECT_EQ(permille({.sold_on = kSoldOn, .metres = 10'000}), 50);
  EXPECT_EQ(permille({.sold_on = kSoldOn, .metres = 10'000, .crosses_border = true}), 0);
  EXPECT_EQ(permille({.sold_on = kSoldOn, .product = "bike", .crosses_border = true}), 130);
  EXPECT_EQ(permille({.sold_on = kSoldOn, .country = "AT", .product = "bike"}), 100);
  EXPECT_EQ(permille({.sold_on = kSoldOn, .country = "CZ"}), 0);
}

TEST(order_tax, rounds_each_rate_once_for_the_order) {
  auto tickets = std::vector(3, ticket_of(10));
  set_tax(tickets, german_rules(), nullptr, kSoldOn);
  auto all = std::string{};
  for (auto const& each : tickets) all += text_of_lines(each.offer->tax.lines);
  EXPECT_EQ(all, "DE190 8+2;DE190 9+1;DE190 8+2;");
}

TEST(order_tax, is_not_inherited_once_there_are_no_rates) {
  auto tickets = std::vector{ticket_of(119)};
  set_tax(tickets, german_rules(), nullptr, kSoldOn);
  ASSERT_FALSE(tickets[0].offer->tax.empty());
  set_tax(tickets, tax_rules::none(), nullptr, kSoldOn);
  EXPECT_TRUE(tickets[0].offer.empty());
}

TEST(order_tax, of_earlier_sales_is_filled_in_only_before_the_upgrade) {
  auto const upgrade = instant{seconds{1000}};
  auto const earlier = earlier_tax{.until = upgrade, .rules = german_rules()};
  auto tickets = std::vector{ticket_of(119)};
  earlier.fill_in(tickets, upgrade, kSoldOn);
  EXPECT_TRUE(tickets[0].offer->tax.empty());
  earlier.fill_in(tickets, upgrade - seconds{1}, kSoldOn);
  EXPECT_EQ(text_of_lines(tickets[0].offer->tax.lines), "DE190 100+19;");
}

TEST(tax_lines, go_back_from_the_fare_first_and_in_proportion) {
  auto const lines = std::vector{tax_line_of({"DE", 70}, minor_units{214}),
                                 tax_line_of({"AT", 100}, minor_units{642}),
                                 tax_line_of({"DE", 190}, minor_units{119}, 1)};
  auto const share = [&](std::int64_t amount) {
    return text_of_lines(share_of_lines(lines, minor_units{amount}));
  };
  EXPECT_EQ(share(428), "DE70 100+7;AT100 292+29;");
  EXPECT_EQ(share(975), text_of_lines(lines));
  EXPECT_EQ(share(980), text_of_lines(lines) + "0 5+0;");
}

}  // namespace
}  // namespace chepiao::order_tax_tests
