// What refunds and changes make of discounts and promo codes.

#include <algorithm>
#include <array>
#include <random>
#include <sstream>

#include "test/sales/engine/offer_world.h"

namespace chepiao::earned_discounts_tests {
namespace {

using test::hold_of;
using test::kToday;

using earned_discounts = test::booking_test;

TEST_F(earned_discounts, passenger_left_behind_by_a_group_pays_the_single_fare) {
  EXPECT_EQ(count(buy(hold_of(1, {leg(0, 0, 2)}, 5)).total), 8'000);
  EXPECT_EQ(cost_of(change_of(1, {1, 2, 3, 4}, 2, {days_later(1, leg(0, 0, 2))})), 400);
  EXPECT_EQ(count(order(2).total), 6'400);
}

TEST_F(earned_discounts, come_back_when_the_group_is_together_again) {
  buy(hold_of(1, {leg(0, 0, 2)}, 4));
  EXPECT_EQ(cost_of(change_of(1, {0}, 2, {leg(3, 0, 2)})), 1'600);
  EXPECT_EQ(cost_of(change(2, 3, leg(0, 0, 2))), -1'600);
}

TEST_F(earned_discounts, add_nothing_to_an_amount_that_staff_have_chosen) {
  buy(hold_of(1, {leg(0, 0, 2), leg(2, 0, 2)}));
  cost_of(change_of(1, {0}, 2, {leg(0, 0, 2, "basic")}));
  auto refund = refund_tickets{.order = id(1), .account = {}, .tickets = {1}};
  auto& waiver = refund.waived.emplace(fee_waiver{.staff = account_id{99}});
  EXPECT_EQ(count(quote(refund).value().restored), 200);
  waiver.amount = minor_units{500};
  EXPECT_EQ(cost_of(refund), -500);
}

TEST_F(earned_discounts, reach_a_party_that_a_change_makes_a_group) {
  EXPECT_EQ(count(buy(hold_of(1, {leg(0, 0, 2, "basic")}, 4)).total), 6'400);
  EXPECT_EQ(cost_of(change_of(1, {0, 1, 2}, 2, {leg(0, 0, 2, "flex")})), 3 * 400);
  EXPECT_EQ(cost_of(change_of(1, {3}, 3, {leg(0, 0, 2, "flex")})), -3 * 400);
}

TEST_F(earned_discounts, make_a_cheaper_fare_and_back_cost_nothing) {
  buy(hold_of(1, {leg(0, 0, 2), leg(2, 0, 2)}));
  EXPECT_EQ(cost_of(change_of(1, {0}, 2, {leg(0, 0, 2, "basic")})), 1'600 + 2'000 - 3'600);
  EXPECT_EQ(cost_of(change(2, 3, leg(0, 0, 2, "flex"))), 0);
  EXPECT_EQ(refunded(3) + refunded(1), 3'600);
}

TEST_F(earned_discounts, stay_through_a_cheaper_fare_that_takes_them_too) {
  buy(hold_of(1, {leg(0, 0, 2)}, 4));
  EXPECT_EQ(cost_of(change(1, 2, leg(0, 0, 2, "value"))), -640);
  EXPECT_EQ(cost_of(change(2, 3, leg(0, 0, 2, "flex"))), 640);
}

TEST_F(earned_discounts, are_not_earned_with_tickets_at_no_charge) {
  auto hold = hold_of(1, {leg(0, 0, 2)}, 4);
  hold.passengers.back().category = "guide";
  EXPECT_EQ(count(buy(hold).total), 6'000);
  hold = hold_of(2, {leg(0, 0, 2)}, 5);
  hold.passengers.back().category = "guide";
  EXPECT_EQ(count(buy(hold).total), 6'400);
  EXPECT_EQ(refunded(2, {0}), 400);
}

TEST_F(earned_discounts, go_by_the_price_list_of_their_sale) {
  buy(hold_of(1, {leg(0, 0, 2)}, 5));
  world.products.groups = {{.passengers_min = 5, .percent = 50}};
  EXPECT_EQ(refunded(1, {0}), 1'600);
  EXPECT_EQ(refunded(1, {1}), 400);
}

TEST_F(earned_discounts, keep_a_refund_waiting_for_a_change_that_was_priced_with_them) {
  buy(hold_of(1, {leg(0, 0, 2), leg(2, 0, 2)}, 4));
  ASSERT_EQ(ask(change_of(1, {0}, 2, {leg(3, 0, 2)})), "ok");
  EXPECT_EQ(ask(refund_tickets{id(1), kBuyer, {5}}), "change_pending");
}

class groups_of_ten : public test::booking_test {
 protected:
  groups_of_ten() : booking_test{test::world_with_offers(10)} {
    EXPECT_EQ(count(buy(hold_of(1, {leg(0, 0, 2)}, 10)).total), 16'000);
  }
};

TEST_F(groups_of_ten, refund_leaves_a_group_no_unannounced_debt) {
  EXPECT_EQ(refunded(1, {0}), 0);
  EXPECT_EQ(cost_of(change(1, 2, leg(3, 0, 2))), 0);
  EXPECT_EQ(cost_of(change(2, 3, leg(0, 0, 2))), 0);
  EXPECT_EQ(refunded(3), 16'000);
}

TEST_F(groups_of_ten, get_no_money_back_until_the_rest_has_paid_its_fares) {
  EXPECT_EQ(refunded(1, {0}), 0);
  restart();
  EXPECT_EQ(refunded(1, {1}), 0);
  EXPECT_EQ(refunded(1, {2}), 16'000 - (7 * 2'000));
}

TEST_F(groups_of_ten, pay_for_a_change_at_most_its_new_ticket) {
  EXPECT_EQ(cost_of(change_of(1, {0}, 2, {leg(3, 0, 2)})), 2'000);
  restart();
  EXPECT_EQ(refunded(2), 0);  // nine have paid 18,000
  EXPECT_EQ(refunded(1), 18'000);
}

using lost_way_back = test::booking_test;

TEST_F(lost_way_back, once_rebooked_gives_the_return_discount_to_an_outward_that_was_changed) {
  auto outward = leg(0, 0, 2);
  outward.product = "saver";
  buy(hold_of(1, {outward, leg(2, 0, 2)}));
  ASSERT_EQ(ask(cancel_departure{leg(2, 0, 2).departure, {}}), "ok");
  wait(std::chrono::seconds{1});
  outward.product = "flex";
  cost_of(change_of(1, {0}, 2, {days_later(1, outward)}));
  EXPECT_EQ(cost_of(change_of(1, {1}, 3, {days_later(1, leg(2, 0, 2))})), 2'000 - (2 * 200));
}

using promo_shares = test::booking_test;

TEST_F(promo_shares, are_recorded_on_the_tickets) {
  create_code(code_terms(0, 600, 1'000));
  auto hold = with_code(hold_of(1, {leg(0, 0, 2)}, 2));
  hold.passengers.back().type = passenger_type::child;
  auto const sold = buy(hold);
  auto share = promo_share{.code = "CODE", .minimum_total = minor_units{1'000}};
  share.amount = minor_units{400};
  EXPECT_EQ(sold.tickets[0].offer->promo, share);
  share.amount = minor_units{200};
  EXPECT_EQ(sold.tickets[1].offer->promo, share);
}

TEST_F(promo_shares, refund_below_a_codes_minimum_ends_its_discount) {
  create_code(code_terms(40, 0, 6'000));
  EXPECT_EQ(count(buy(with_code(hold_of(1, {leg(0, 0, 2)}, 3))).total), 3'600);
  EXPECT_EQ(refunded(1, {1, 2}), 3'600 - 2'000);
  EXPECT_EQ(refunded(1), 2'000);
}

TEST_F(promo_shares, reduce_the_group_discount_that_is_reclaimed) {
  create_code(code_terms(50));
  EXPECT_EQ(count(buy(with_code(hold_of(1, {leg(0, 0, 2)}, 4))).total), 3'200);
  EXPECT_EQ(count(quote(refund_tickets{id(1), kBuyer, {0}}).value().reclaimed), 3 * 200);
  EXPECT_EQ(refunded(1, {0}), 200);
}

TEST_F(promo_shares, that_were_reclaimed_pay_the_fees_of_a_change_and_come_back_once) {
  auto rules = std::string{test::kOfferRules};
  rules.insert(rules.find("percent = 50"), R"(base = "old", )");
  world.after_sale = rulebook::parse(rules, "rules.toml");
  create_code(code_terms(40, 0, 2'000));
  auto back = leg(2, 0, 2);
  back.product = "saver";
  buy(with_code(hold_of(1, {leg(0, 0, 2), back})));
  EXPECT_EQ(count(quote(refund_tickets{id(1), kBuyer, {0}}).value().reclaimed), 400);
  refunded(1, {0});
  // The Saver for 600 becomes a Flex for 200, with a fee of 300 and a forfeit of 400.
  world.prices.rates.front().minor_per_1000_km /= 10;
  back.product = "flex";
  EXPECT_EQ(cost_of(change_of(1, {1}, 2, {days_later(1, back)})), (200 + 700) - (600 + 400));
  restart();
  EXPECT_EQ(refunded(2), 200);  // of the 400, 100 paid fees and 100 came back with the change
}

TEST_F(promo_shares, of_a_percentage_keep_a_free_change_free_to_the_cent) {
  create_code(code_terms(33));
  world.prices.rates.front().minor_per_1000_km = 100'100;
  auto const sold = buy(with_code(hold_of(1, {leg(0, 0, 1)}, 3)));
  ASSERT_NE(sold.tickets.front().price, sold.tickets.back().price);
  for (auto i = std::uint8_t{0}; i < 3; ++i) {
    EXPECT_EQ(cost_of(change_of(1, {i}, 10U + i, {leg(3, 0, 1)})), 0);
    EXPECT_EQ(cost_of(change(10U + i, 20U + i, leg(0, 0, 1))), 0);
  }
}

TEST_F(promo_shares, of_an_amount_keep_a_free_change_free_to_the_cent) {
  create_code(code_terms(0, 1'000));
  buy(with_code(hold_of(1, {leg(0, 0, 2)}, 3)));
  for (auto i = std::uint8_t{0}; i < 3; ++i) {
    EXPECT_EQ(cost_of(change_of(1, {i}, 10U + i, {leg(3, 0, 2)})), 0);
  }
}

TEST_F(promo_shares, of_an_amount_come_back_whole_from_a_cheaper_ticket) {
  create_code(code_terms(0, 1'500));
  buy(with_code(hold_of(1, {leg(0, 0, 2)})));
  EXPECT_EQ(cost_of(change(1, 2, leg(0, 0, 1))), -500);
  EXPECT_EQ(cost_of(change(2, 3, leg(0, 0, 2))), 500);
}

TEST_F(promo_shares, count_only_on_the_days_of_their_code) {
  auto terms = code_terms(25);
  terms.last_travel_day = kToday + 1;
  create_code(terms);
  buy(with_code(hold_of(1, {leg(0, 0, 2)})));
  EXPECT_EQ(cost_of(change(1, 2, days_later(1, leg(0, 0, 2)))), 500);
  EXPECT_EQ(cost_of(change(2, 3, leg(0, 0, 2))), -500);
}

TEST_F(promo_shares, keep_their_terms_when_the_code_is_edited) {
  create_code(code_terms(50));
  buy(with_code(hold_of(1, {leg(0, 0, 1)}, 3)));
  ASSERT_EQ(ask(edit_promo_code{"CODE", code_terms(10, 0, 3'000)}), "ok");
  ASSERT_EQ(ask(enable_promo_code{"CODE", false}), "ok");
  EXPECT_EQ(refunded(1, {0}), 500);
  EXPECT_EQ(cost_of(change_of(1, {1}, 2, {leg(3, 0, 1)})), 0);
  EXPECT_EQ(cost_of(change_of(1, {2}, 3, {leg(3, 0, 2)})), 500);
}

constexpr auto kSeeds = 40U;

// A party on a return trip takes random steps, all without fees. --gtest_random_seed picks other
// seeds.
class random_steps : public test::booking_test, public testing::WithParamInterface<unsigned> {
 protected:
  struct live_ticket {
    ticket_id id;
    held_ticket sold;

    bool is_way_back() const { return sold.departure.service == service_id{2}; }
    bool is_flex() const { return sold.offer->product.code == "flex"; }
    int segments() const { return std::to_underlying(sold.to) - std::to_underlying(sold.from); }
  };

  std::uint32_t below(std::uint32_t limit) { return static_cast<std::uint32_t>(chance_() % limit); }

  std::vector<live_ticket> live_tickets() const {
    auto out = std::vector<live_ticket>{};
    auto const booking = sales.machine.find_booking(id(1), sales.clock.now()).value();
    for (auto const& each : booking.orders) {
      for (auto i = std::size_t{0}; i < each.tickets.size(); ++i) {
        if (each.refunded.has(i)) continue;
        out.push_back({{each.order, static_cast<std::uint8_t>(i)}, each.tickets[i]});
      }
    }
    return out;
  }

  std::int64_t price_if_bought_directly(promo_terms const& code) const {
    auto const all = live_tickets();
    auto sum = std::int64_t{0};
    for (auto const& own : all) {
      auto const is_companion = [&](live_ticket const& other) {
        return other.is_flex() && other.segments() == own.segments() &&
               other.sold.departure == own.sold.departure;
      };
      auto const is_other_way = [&](live_ticket const& other) {
        return other.is_flex() && other.segments() == own.segments() &&
               other.sold.document == own.sold.document && other.is_way_back() != own.is_way_back();
      };
      auto percent = std::ranges::any_of(all, is_other_way) ? 90 : 100;
      if (!own.is_flex() || std::ranges::count_if(all, is_companion) >= 4) percent = 80;
      sum += std::int64_t{10} * own.segments() * percent;
    }
    return sum < count(code.minimum_total) ? sum : sum * (100 - code.percent_off) / 100;
  }

  std::int64_t price_as_sold() const {
    auto sum = minor_units{};
    for (auto const& each : live_tickets()) {
      sum += each.sold.price;
    }
    return count(sum);
  }

  // For a failure: the passenger, train, day, segments, fare and price of each live ticket.
  std::string booking_text() const {
    auto out = std::ostringstream{};
    for (auto const& each : live_tickets()) {
      out << std::to_underlying(each.sold.document) << ":"
          << std::to_underlying(each.sold.departure.service) << "+"
          << each.sold.departure.day - kToday << "x" << each.segments() << " "
          << each.sold.offer->product.code << " " << count(each.sold.price) << ", ";
    }
    return out.str();
  }

  // Some tickets of one direction, or nothing.
  std::vector<ticket_id> pick(bool way_back) {
    auto out = std::vector<ticket_id>{};
    auto const share = 1 + below(4);
    for (auto const& each : live_tickets()) {
      if (each.is_way_back() == way_back && below(share) == 0) out.push_back(each.id);
    }
    return out;
  }

  leg_request any_leg(bool way_back) {
    auto const* const fare = below(5) == 0 ? "basic" : "flex";
    auto const is_short = below(4) == 0;
    return way_back ? days_later(static_cast<int>(below(2)), leg(2, is_short ? 1 : 0, 2, fare))
                    : leg(below(2) * 3, 0, is_short ? 1 : 2, fare);
  }

 private:
  std::mt19937 chance_{GetParam() + (kSeeds * static_cast<unsigned>(GTEST_FLAG_GET(random_seed)))};
};

TEST_P(random_steps, neither_gain_nor_lose_money) {
  auto const code = std::array{code_terms(0), code_terms(50), code_terms(50, 0, 9'000)}[below(3)];
  auto const hold = hold_of(1, {leg(0, 0, 2), leg(2, 0, 2)}, 3 + below(4));
  if (code.percent_off > 0) create_code(code);
  auto spent = count(buy(code.percent_off > 0 ? with_code(hold) : hold).total);
  auto refund_request = refund_tickets{id(1), kBuyer, {}};
  auto steps = std::string{};
  for (auto n = std::uint64_t{2}; n < 16; ++n) {
    auto const way_back = below(2) == 0;
    auto request = change(1, n, any_leg(way_back));
    request.booking_tickets = refund_request.booking_tickets = pick(way_back);
    if (request.booking_tickets.empty()) continue;
    auto const is_refund = below(8) == 0;
    auto const cost = is_refund ? cost_of(refund_request) : cost_of(request);
    spent += cost;
    auto const direct = price_if_bought_directly(code);
    steps += "\n" + booking_text() + "for " + std::to_string(cost);
    // Tickets that stay keep their prices, even if they have come to earn more.
    ASSERT_LE(spent, std::max(direct, price_as_sold())) << steps;
    ASSERT_TRUE(cost >= 0 || spent >= direct) << spent << " of " << direct << steps;
  }
  refund_request.booking_tickets.clear();
  for (auto const& each : live_tickets()) {
    refund_request.booking_tickets.push_back(each.id);
  }
  EXPECT_EQ(spent + (refund_request.booking_tickets.empty() ? 0 : cost_of(refund_request)), 0);
}

INSTANTIATE_TEST_SUITE_P(seeds, random_steps, testing::Range(0U, kSeeds));

}  // namespace
}  // namespace chepiao::earned_discounts_tests
