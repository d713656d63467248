#include "catalog/fare/after_sale_periods.h"

#include <algorithm>
#include <chrono>

#include <gtest/gtest.h>

#include "catalog/fare/rulebook.h"

namespace chepiao::after_sale_periods_tests {
namespace {

using namespace std::chrono_literals;

constexpr auto kDay = service_day{20'800};
constexpr auto kMidnight = instant{std::chrono::days{kDay.days}};
constexpr auto kTicket = ticket_terms{.price = minor_units{100'000},
                                      .departs = kMidnight + 8h,
                                      .travel_day_ends = kMidnight + 24h,
                                      .travel_day = kDay,
                                      .from = station_id{1},
                                      .to = station_id{2},
                                      .marks = {}};
constexpr auto kSoldAt = kMidnight - std::chrono::days{20};

template <typename Period>
Period period_at(std::vector<Period> const& periods, instant at) {
  auto const found = std::ranges::lower_bound(periods, at, {}, &Period::until);
  return found == periods.end() ? Period{} : *found;
}

// The ticket's price makes a percent 1,000 minor units. -1: refused.
void expect_agreement_at(after_sale_rules const& rules,
                         after_sale_periods const& periods,
                         instant at) {
  auto const refund = period_at(periods.refunds, at);
  ASSERT_EQ(refund.until >= at ? refund.percent * 1000 : -1,
            count(refund_fee(rules, kTicket, at).value_or(minor_units{-1})));
  auto const change = period_at(periods.changes, at);
  for (auto const& [days, rate] : {std::pair{0, change.not_later}, std::pair{1, change.later}}) {
    auto fresh = kTicket;
    fresh.travel_day = kDay + days;
    auto const cost = cost_of_change(rules, kTicket, fresh, at);
    ASSERT_EQ(rate ? rate->percent * 1000 : -1, cost ? count(cost->fee) : -1);
  }
}

TEST(after_sale_timeline, agrees_with_the_fees_at_every_moment) {
  for (auto rules : rulebook::built_in().sets) {
    for (auto const days_are : {day_count::hours, day_count::calendar}) {
      SCOPED_TRACE(rules.name);
      rules.refund.days_are = days_are;
      auto const periods = periods_of(rules, kTicket, kSoldAt);
      for (auto at = kSoldAt + 15min; at < kMidnight + 48h; at += 15min) {
        for (auto const offset : {-1ms, 0ms, 1ms}) {
          ASSERT_NO_FATAL_FAILURE(expect_agreement_at(rules, periods, at + offset));
        }
      }
    }
  }
}

TEST(after_sale_timeline, a_summary_holds_for_as_much_later_a_departure_as_it_says) {
  for (auto rules : rulebook::built_in().sets) {
    for (auto const days_are : {day_count::hours, day_count::calendar}) {
      rules.refund.days_are = days_are;
      for (auto now = kSoldAt + 15min; now < kMidnight + 48h; now += 15min) {
        auto const known = summary_of(rules, kTicket, now);
        auto later = kTicket;
        later.departs += std::min<milliseconds>(known.later_max, 15h);
        auto const fresh = summary_of(rules, later, now);
        ASSERT_EQ(fresh.refund, known.refund);
        ASSERT_EQ(fresh.change, known.change);
        ASSERT_GE(fresh.until, known.until);
      }
    }
  }
}

TEST(after_sale_timeline, leaves_out_what_has_passed) {
  auto const book = rulebook::built_in();
  auto const& rules = *book.find(rule_set_id{2});
  auto const early = periods_of(rules, kTicket, kSoldAt);
  EXPECT_EQ(early.refunds.size(), 4U);
  EXPECT_EQ(early.destination_until, kTicket.departs - 48h);

  auto const late = periods_of(rules, kTicket, kTicket.departs - 1h);
  ASSERT_EQ(late.refunds.size(), 1U);
  EXPECT_EQ(late.refunds[0].percent, 20);
  EXPECT_FALSE(late.destination_until);
}

TEST(after_sale_timeline, is_empty_where_the_rules_allow_nothing) {
  auto const periods = periods_of(after_sale_rules{}, kTicket, kSoldAt);
  EXPECT_TRUE(periods.refunds.empty());
  EXPECT_TRUE(periods.changes.empty());
}

}  // namespace
}  // namespace chepiao::after_sale_periods_tests
