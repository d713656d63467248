// The fare of a journey with transfers, by GTFS Fares v1 and v2 (docs/reference/gtfs.md).

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>
#include <vector>

#include "catalog/fare/base_fare.h"
#include "catalog/fare/fare_of.h"
#include "catalog/fare/rounding.h"

namespace chepiao {
namespace {

// A longer wait ends the journey. Orders treat at least these waits as one journey
// (continues_journey), so a search shows no discount that an order would not get.
constexpr auto kFareWaitAtStationMax = std::chrono::hours{12};
constexpr auto kFareWaitBetweenStationsMax = std::chrono::hours{3};

// The legs from `begin` to before `end`, at one fare: GTFS's effective fare leg.
struct effective_leg {
  std::size_t begin = 0;
  std::size_t end = 0;
  minor_units price{};
  std::int32_t group = -1;
};

class journey_pricer {
 public:
  // `singles` has each leg at its own fare.
  journey_pricer(tariff const& prices,
                 timetable const& schedule,
                 std::span<fare_question const> legs,
                 std::vector<effective_leg> singles)
      : prices_{prices}, schedule_{schedule}, legs_{legs}, singles_{std::move(singles)} {}

  // Fares v1: the cheapest way to cover the legs with single and through fares.
  minor_units by_through_fares() const {
    auto cheapest = std::vector<minor_units>{minor_units{}};  // of the first so many legs
    for (auto const& last : singles_) {
      auto best = cheapest.back() + last.price;
      for (auto begin = last.begin; begin > 0 && is_transfer_to(begin);) {
        --begin;
        auto const groups = through_groups(begin, last.end);
        if (auto const fare = groups.empty() ? std::nullopt : as_one(begin, last.end, groups)) {
          best = std::min(best, cheapest[begin] + fare->price);
        }
      }
      cheapest.push_back(best);
    }
    return cheapest.back();
  }

  // Fares v2.
  minor_units by_transfer_rules() const {
    auto const legs = joined_legs();
    auto total = minor_units{};
    auto first = std::size_t{0};  // of the transfers in a row
    auto first_of_group = first;  // of those among them that stay in one group
    for (auto i = std::size_t{0}; i < legs.size(); ++i) {
      auto const stays = i > 0 && legs[i - 1].group == legs[i].group;
      auto const* const rule =
          rule_for_last(std::span{legs}.first(i + 1).subspan(stays ? first_of_group : first));
      if (rule == nullptr) {
        total += legs[i].price;
        first = first_of_group = i;
        continue;
      }
      total += rule->amount;
      if (rule->costs == transfer_fare::sum::both_and_transfer) {
        total += legs[i].price;
      } else if (rule->costs == transfer_fare::sum::transfer_only && i == first + 1) {
        total = total - legs[first].price;
      }
      first_of_group = stays ? first_of_group : i;
    }
    return total;
  }

 private:
  bool is_transfer_to(std::size_t leg) const {
    auto const& feeder = legs_[leg - 1];
    auto const& onward = legs_[leg];
    return onward.departs(schedule_) - feeder.arrives(schedule_) <=
           (feeder.destination() == onward.origin() ? kFareWaitAtStationMax
                                                    : kFareWaitBetweenStationsMax);
  }

  // Whether the transfers between these legs are within the rule's number and time.
  bool allows(transfer_fare const& rule, std::span<effective_leg const> legs) const {
    using enum transfer_fare::clock;
    auto const begins =
        rule.measured == departure_to_arrival || rule.measured == departure_to_departure
            ? legs_[legs.front().begin].departs(schedule_)
            : legs_[legs.front().end - 1].arrives(schedule_);
    auto const ends = rule.measured == departure_to_arrival || rule.measured == arrival_to_arrival
                          ? legs_[legs.back().end - 1].arrives(schedule_)
                          : legs_[legs.back().begin].departs(schedule_);
    return (rule.count_max < 0 || std::cmp_less_equal(legs.size() - 1, rule.count_max)) &&
           (rule.duration_max_s < 0 || ends - begins <= seconds{rule.duration_max_s});
  }

  fare_journey whole_way(std::size_t leg,
                         std::size_t begin,
                         std::size_t end,
                         std::span<std::int32_t const> groups) const {
    auto out = journey_of(schedule_, legs_[leg]);
    out.legs = legs_.subspan(begin, end - begin);
    out.leg_groups = groups;
    return out;
  }

  // The groups whose through fare holds on each of the legs' routes.
  std::vector<std::int32_t> through_groups(std::size_t begin, std::size_t end) const {
    auto groups = leg_groups_for(prices_, whole_way(begin, begin, end, {}));
    std::erase_if(groups, [&](std::int32_t group) {
      return std::ranges::none_of(tables().areas.transfers, [&](transfer_fare const& rule) {
        return rule.costs == transfer_fare::sum::through && rule.from_group == group &&
               allows(rule, std::span{singles_}.subspan(begin, end - begin));
      });
    });
    for (auto leg = begin + 1; leg < end && !groups.empty(); ++leg) {
      groups = leg_groups_for(prices_, whole_way(leg, begin, end, groups));
    }
    return groups;
  }

  // The dearest class and service decide. It is at least each leg's own fare, or a leg back towards
  // the start would make the way out cheaper.
  std::optional<effective_leg> as_one(std::size_t begin,
                                      std::size_t end,
                                      std::span<std::int32_t const> groups) const {
    auto out = effective_leg{.begin = begin, .end = end};
    for (auto leg = begin; leg < end; ++leg) {
      auto const way = whole_way(leg, begin, end, groups);
      auto const* const adult = area_fare_for(prices_, way, passenger_type::adult);
      auto const fare = fare_asked(prices_, way, legs_[leg]);
      if (adult == nullptr || !fare) {
        return std::nullopt;
      }
      auto const* const own = area_fare_for(prices_, way, priced_type(legs_[leg]));
      out.price = std::max({out.price, fare->to_pay, singles_[leg].price});
      out.group = (own != nullptr ? own : adult)->leg_group;
    }
    return out;
  }

  bool is_joined_to_previous(std::size_t leg) const {
    auto const at = std::pair{legs_[leg - 1].destination(), legs_[leg].origin()};
    return is_transfer_to(leg) &&
           std::ranges::any_of(tables().areas.joins, [&](leg_join const& join) {
             return (join.stations ? *join.stations == at : at.first == at.second) &&
                    fits_network(tables(), join.network, legs_[leg - 1].run) &&
                    fits_network(tables(), join.network, legs_[leg].run);
           });
  }

  // Legs stay apart where no fare leads from the first one's start to the last one's end.
  std::vector<effective_leg> joined_legs() const {
    auto out = std::vector<effective_leg>{};
    for (auto begin = std::size_t{0}; begin < legs_.size(); begin = out.back().end) {
      auto end = begin + 1;
      while (end < legs_.size() && is_joined_to_previous(end)) {
        ++end;
      }
      auto const joined = end > begin + 1 ? as_one(begin, end, {}) : std::nullopt;
      out.push_back(joined.value_or(singles_[begin]));
    }
    return out;
  }

  // An empty group in a rule stands for those that no rule names in that column.
  std::int32_t as_in_rules(std::int32_t group, std::int32_t transfer_fare::* column) const {
    return std::ranges::count(tables().areas.transfers, group, column) > 0 ? group : kAnyArea;
  }

  // The rule for the last transfer between these legs; of several, that for the fewest transfers.
  transfer_fare const* rule_for_last(std::span<effective_leg const> legs) const {
    if (legs.size() < 2 || !is_transfer_to(legs.back().begin)) {
      return nullptr;
    }
    auto const feeder = legs[legs.size() - 2].group;
    auto const onward = legs.back().group;
    if (feeder < 0 || onward < 0) {
      return nullptr;
    }
    auto const from = as_in_rules(feeder, &transfer_fare::from_group);
    auto const to = as_in_rules(onward, &transfer_fare::to_group);
    auto const rank = [](transfer_fare const& rule) {
      return std::tuple{rule.count_max < 0, rule.count_max, rule.amount};
    };
    auto const* best = static_cast<transfer_fare const*>(nullptr);
    for (auto const& rule : tables().areas.transfers) {
      if (rule.costs != transfer_fare::sum::through && rule.from_group == from &&
          rule.to_group == to && allows(rule, legs) &&
          (best == nullptr || rank(rule) < rank(*best))) {
        best = &rule;
      }
    }
    return best;
  }

  tariff const& tables() const { return prices_.on(legs_.front().day); }

  tariff const& prices_;
  timetable const& schedule_;
  std::span<fare_question const> legs_;
  std::vector<effective_leg> singles_;
};

}  // namespace

result<minor_units> fare_of_journey(tariff const& prices,
                                    timetable const& schedule,
                                    std::span<fare_question const> legs) {
  auto singles = std::vector<effective_leg>{};
  for (auto i = std::size_t{0}; i < legs.size(); ++i) {
    auto const fare = TRY(fare_of(prices, schedule, legs[i]));
    auto const way = journey_of(schedule, legs[i]);
    auto const* const own = area_fare_for(prices, way, priced_type(legs[i]));
    auto const* const row =
        own != nullptr ? own : area_fare_for(prices, way, passenger_type::adult);
    singles.push_back({.begin = i,
                       .end = i + 1,
                       .price = fare.to_pay,
                       .group = row != nullptr ? row->leg_group : -1});
  }
  auto const& first_tables =
      prices.on(legs.empty() ? std::nullopt : std::optional{legs.front().day});
  // Legs on either side of a change of prices share no fare.
  if (std::ranges::any_of(legs,
                          [&](auto const& leg) { return &prices.on(leg.day) != &first_tables; })) {
    auto sum = minor_units{};
    for (auto const& each : singles) {
      sum += each.price;
    }
    return sum;
  }
  auto const pricer = journey_pricer{prices, schedule, legs, std::move(singles)};
  return std::min(pricer.by_through_fares(), pricer.by_transfer_rules());
}

minor_units transfer_discount(tariff const& prices,
                              timetable const& schedule,
                              std::span<fare_question const> legs,
                              minor_units total) {
  if (legs.size() < 2 || !prices.has_transfer_fares()) {
    return {};
  }
  auto const together = fare_of_journey(prices, schedule, legs);
  auto apart = minor_units{};
  for (auto const& leg : legs) {
    apart += fare_of(prices, schedule, leg).value_or(fare_answer{}).to_pay;
  }
  if (!together || *together >= apart) {
    return {};
  }
  return rounded_share(total, count(apart - std::max(*together, minor_units{})), count(apart), {});
}

}  // namespace chepiao
