#include "sales/offer/price_party.h"

#include <optional>
#include <string>
#include <vector>

#include "sales/offer/fares.h"
#include "test/sales/offer/offer_fixture.h"

namespace chepiao::price_party_tests {
namespace {

using test::kToday;

class party_prices : public test::offer_fixture {
 protected:
  // The total, or the refusal. The priced tickets stay in `tickets`.
  std::string total(std::string const& fare = {}, sales_channel channel = sales_channel::web) {
    auto const fares = std::vector(legs.size(), find_fare(world.products, fare));
    auto const all = buying_party{members, passes, promo ? &*promo : nullptr};
    tickets = standard_tickets(at(channel), legs, members).value();
    auto const sum = party_total(at(channel), all, fares, tickets);
    if (!sum) return told(sum);
    EXPECT_TRUE(price_party(at(channel), all, fares, {tickets.data(), tickets.size()}));
    return std::to_string(count(*sum));
  }
  void give_pass(std::vector<std::string> stations, std::optional<int> rides = {}) {
    pass.first_day = pass.last_day = kToday + 1;
    pass.scope.stations = std::move(stations);
    passes = {{.id = {0, 1}, .terms = &pass, .rides_left = rides}};
    members.front().pass = passes.front().id;
  }

  std::vector<offered_leg> legs{leg(0, 0, 2)};
  std::vector<passenger_ref> members{1};
  card_terms pass{};
  std::vector<usable_pass> passes;
  std::optional<promo_share> promo;
  ticket_prices tickets;
};

TEST_F(party_prices, go_by_type_and_fare) {
  members = {{}, {.category = "senior"}, {.type = passenger_type::child}};
  EXPECT_EQ(total(), "4400");
  EXPECT_EQ(total("plus"), "5900");
}

TEST_F(party_prices, charge_nothing_on_a_lap) {
  members.push_back({.type = passenger_type::child, .on_lap = true});
  EXPECT_EQ(total("plus"), "2500");
}

TEST_F(party_prices, have_no_total_beyond_the_size_of_an_order) {
  legs.push_back(leg(1, 0, 2));
  members.resize(33);
  EXPECT_EQ(total("local", sales_channel::counter), "46200");
  legs.resize(4, legs.back());
  members.resize(64);
  EXPECT_EQ(total("local", sales_channel::counter), "too_many_tickets legs");
}

TEST_F(party_prices, have_a_fare_only_in_its_channel) {
  EXPECT_EQ(total("local"), "product_not_offered legs[0].product");
  EXPECT_EQ(total("local", sales_channel::counter), "1000");
}

TEST_F(party_prices, give_each_ticket_its_highest_discount) {
  legs.push_back(leg(1, 0, 2));
  EXPECT_EQ(total(), "3600");
  EXPECT_EQ(total("saver"), "2000");
  members.resize(4);
  EXPECT_EQ(total(), "12800");
}

TEST_F(party_prices, give_no_return_discount_on_a_way_that_does_not_return) {
  legs.push_back(leg(1, 0, 1));
  EXPECT_EQ(total(), "3000");
}

TEST_F(party_prices, record_what_each_step_of_a_group_discount_adds) {
  members.resize(6);
  EXPECT_EQ(total(), "8400");
  auto const& steps = tickets.front().discounts;
  EXPECT_EQ(std::vector(steps.begin(), steps.end()),
            (std::vector<bundle_discount>{
                {.kind = discount_kind::group, .amount = minor_units{400}, .parts_min = 4},
                {.kind = discount_kind::group, .amount = minor_units{200}, .parts_min = 6}}));
}

TEST_F(party_prices, count_only_those_who_pay_as_a_group) {
  members.resize(4);
  members.front().category = "guide";
  EXPECT_EQ(total(), "6000");
  members.front() = {.type = passenger_type::child, .on_lap = true};
  EXPECT_EQ(total(), "6000");
  members.front() = {};
  give_pass({});
  EXPECT_EQ(total(), "6000");
}

TEST_F(party_prices, take_a_code_off_after_discounts_and_not_off_extras) {
  members.resize(4);
  members.front().extras = {{"bike"}};
  promo = {.code = "HALF", .percent_off = 50};
  EXPECT_EQ(total(), "3500");
  promo = {.code = "ALL", .unused = minor_units{9'000}};
  EXPECT_EQ(total(), "300");
}

TEST_F(party_prices, share_an_amount_to_the_cent) {
  members.resize(3);
  promo = {.code = "ONE", .unused = minor_units{100}};
  EXPECT_EQ(total(), "5900");
  for (auto const& each : tickets) {
    EXPECT_TRUE(count(each.promo_amount) == 33 || count(each.promo_amount) == 34);
  }
}

TEST_F(party_prices, refuse_a_code_outside_its_terms) {
  promo = {.code = "TEN", .percent_off = 10, .minimum_total = minor_units{2'001}};
  EXPECT_EQ(total(), "promo_code_below_minimum promo_code");
  promo = {.code = "TEN", .percent_off = 10, .last_travel_day = kToday};
  EXPECT_EQ(total(), "promo_code_not_applicable promo_code");
}

TEST_F(party_prices, charge_extras_on_the_legs_that_they_name) {
  legs.push_back(leg(1, 0, 2));
  members.front().extras = {{"bag", 2}, {"bike", 1, 0b10}};
  EXPECT_EQ(total(), "4300");
  members.front().extras = {{"bag", 3}};
  EXPECT_EQ(total(), "too_many_extras passengers[0].extras");
}

TEST_F(party_prices, need_room_for_the_whole_party) {
  members.assign(3, {.extras = {{"bike"}}});
  EXPECT_EQ(total(), "extra_sold_out extras.bike");
  EXPECT_FALSE(has_room_for_extras(rules, legs.front(), members));
  EXPECT_TRUE(has_room_for_extras(rules, legs.front(), std::span{members}.first(1)));
  members.assign(3, {});
  EXPECT_EQ(total("saver"), "product_sold_out legs[0].product");
}

TEST_F(party_prices, let_a_pass_pay_for_its_part_of_the_ride) {
  give_pass({"A", "B"});
  EXPECT_EQ(total(), "1000");
  EXPECT_EQ(count(tickets.front().paid_by_pass), 1'000);
  legs = {leg(0, 0, 1)};
  EXPECT_EQ(total(), "0");
  legs = {leg(0, 1, 2)};
  EXPECT_EQ(total(), "pass_not_valid passengers[0].pass_id");
}

TEST_F(party_prices, take_a_ride_of_a_pass_for_each_leg) {
  give_pass({}, 1);
  EXPECT_EQ(total(), "0");
  legs.push_back(leg(1, 0, 2));
  EXPECT_EQ(total(), "pass_used_up pass_id");
}

}  // namespace
}  // namespace chepiao::price_party_tests
