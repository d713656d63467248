#include "sales/quota/bid_prices.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <numbers>
#include <numeric>
#include <utility>

#include "platform/base/check.h"

// The problem of the whole run is split into one for each segment. A journey counts there with a
// share of its fare: a blend of the fare prorated by the segments' prices, and the fare less the
// prices of its other segments (displacement). A segment's price is the expected marginal seat
// revenue of the shares still to come. Shares and opening prices are iterated until they agree.

namespace chepiao {
namespace {

constexpr auto kLevels = std::size_t{32};
constexpr auto kRounds = 20;
constexpr auto kStepsPerDay = std::chrono::days{1} / bid_prices::kStep;
// Beyond chance, a whole departure is busier or quieter than forecast by about this share.
constexpr auto kForecastSpread = 0.15;
// The weight of displacement in a fare share. Either method alone sold one or two per cent less.
constexpr auto kDisplacementWeight = 0.7;
// A segment can be sold without another if that holds for a tenth of the seats.
constexpr auto kResaleDivisor = std::size_t{10};

struct journey_demand {
  std::size_t from = 0;
  std::size_t to = 0;
  double fare = 0;
  std::vector<double> to_come;  // by whole days left

  bool uses(std::size_t segment) const { return from <= segment && segment < to; }
  double sum_over(std::vector<double> const& by_segment) const {
    auto const part = std::span{by_segment}.subspan(from, to - from);
    return std::accumulate(part.begin(), part.end(), 0.0);
  }
};

struct fare_share {
  double value = 0;
  journey_demand const* of = nullptr;
};

std::vector<fare_share> shares_on(std::size_t segment,
                                  std::vector<journey_demand> const& journeys,
                                  std::vector<double> const& weights) {
  auto out = std::vector<fare_share>{};
  for (auto const& each : journeys) {
    if (each.uses(segment)) {
      auto const total = each.sum_over(weights);
      auto const prorated = each.fare * weights[segment] / total;
      auto const displaced = std::max(0.0, each.fare - (total - weights[segment]));
      out.push_back({std::lerp(prorated, displaced, kDisplacementWeight), &each});
    }
  }
  std::ranges::stable_sort(out, std::ranges::greater{}, &fare_share::value);
  return out;
}

// The expected value of the n-th best request still to come, with normally distributed counts.
double marginal_revenue(std::vector<fare_share> const& shares,
                        std::size_t days_left,
                        std::size_t n) {
  auto revenue = 0.0;
  auto mean = 0.0;
  for (auto i = std::size_t{0}; i < shares.size(); ++i) {
    mean += shares[i].of->to_come[days_left];
    if (mean > 0) {
      auto const deviation = std::sqrt(mean + kForecastSpread * kForecastSpread * mean * mean);
      auto const z = (static_cast<double>(n) - 0.5 - mean) / deviation;
      auto const next = i + 1 < shares.size() ? shares[i + 1].value : 0.0;
      revenue += (shares[i].value - next) * std::erfc(z / std::numbers::sqrt2) / 2;
    }
  }
  return revenue;
}

std::vector<double> segment_weights(std::size_t segments,
                                    std::size_t seats,
                                    std::size_t days,
                                    std::vector<journey_demand> const& journeys) {
  constexpr auto kLeast = 1e-3;  // keeps shares defined where no segment is scarce
  auto weights = std::vector<double>(segments, 1.0);
  for (auto round = 0; round < kRounds; ++round) {
    auto next = weights;
    for (auto segment = std::size_t{0}; segment < segments; ++segment) {
      auto const price =
          std::max(kLeast, marginal_revenue(shares_on(segment, journeys, weights), days, seats));
      next[segment] = round == 0 ? price : std::midpoint(price, weights[segment]);  // damped
    }
    weights = std::move(next);
  }
  return weights;
}

// Shares assume that a journey's other segments can be sold without this one. Where little demand
// avoids it, they cannot, and a seat here is worth nearly the whole fare.
std::vector<fare_share> unshared_on(std::size_t segment,
                                    std::size_t seats,
                                    std::size_t days,
                                    std::vector<journey_demand> const& journeys,
                                    std::vector<double> const& weights) {
  auto resale = std::vector<double>(weights.size());
  for (auto other = std::size_t{0}; other < weights.size(); ++other) {
    auto avoiding = std::vector<fare_share>{};
    for (auto const& each : journeys) {
      if (each.uses(other) && !each.uses(segment)) {
        avoiding.push_back({each.fare, &each});
      }
    }
    std::ranges::stable_sort(avoiding, std::ranges::greater{}, &fare_share::value);
    resale[other] = marginal_revenue(avoiding, days, 1 + seats / kResaleDivisor);
  }
  auto out = shares_on(segment, journeys, weights);
  for (auto& share : out) {
    share.value = std::max(0.0, share.of->fare - share.of->sum_over(resale));
  }
  std::ranges::stable_sort(out, std::ranges::greater{}, &fare_share::value);
  return out;
}

// Denser where few seats are left, since prices change fastest there.
std::vector<std::size_t> levels_up_to(std::size_t seats) {
  auto out = std::vector<std::size_t>{1};
  for (auto i = std::size_t{1}; i <= kLevels; ++i) {
    out.push_back(std::max(out.back() + 1, seats * i * i / (kLevels * kLevels)));
    if (out.back() >= seats) {
      break;
    }
  }
  return out;
}

}  // namespace

std::size_t bid_prices::fare_position(std::uint16_t segments, stretch stops) {
  return std::size_t{std::to_underlying(stops.from)} * segments + std::to_underlying(stops.to) - 1;
}

bid_prices::bid_prices(std::uint16_t segments,
                       std::uint16_t seats,
                       std::vector<minor_units> fares,
                       std::span<expected_demand const> expected)
    : segments_{segments}, fares_{std::move(fares)}, levels_{levels_up_to(seats)} {
  CHECK(fares_.size() == std::size_t{segments} * segments);
  for (auto const& each : expected) {
    days_ = std::max(days_, each.by_day.size());
  }
  auto journeys = std::vector<journey_demand>{};
  for (auto const& each : expected) {
    CHECK(each.stops.from < each.stops.to && std::to_underlying(each.stops.to) <= segments);
    auto to_come = std::vector<double>(days_ + 1);
    for (auto day = std::size_t{0}; day < days_; ++day) {
      to_come[day + 1] = to_come[day] + (day < each.by_day.size() ? each.by_day[day] : 0);
    }
    journeys.push_back(
        {.from = std::to_underlying(each.stops.from),
         .to = std::to_underlying(each.stops.to),
         .fare = static_cast<double>(count(fares_[fare_position(segments, each.stops)])),
         .to_come = std::move(to_come)});
  }
  auto const weights = segment_weights(segments, seats, days_, journeys);
  for (auto segment = std::size_t{0}; segment < segments; ++segment) {
    auto const shares = shares_on(segment, journeys, weights);
    auto const unshared = unshared_on(segment, seats, days_, journeys, weights);
    for (auto day = std::size_t{0}; day <= days_; ++day) {
      for (auto const level : levels_) {
        prices_.push_back(static_cast<std::int64_t>(marginal_revenue(shares, day, level)));
        floors_.push_back(static_cast<std::int64_t>(marginal_revenue(unshared, day, level)));
      }
    }
  }
}

std::int64_t bid_prices::price_on_day(table const& prices,
                                      std::size_t segment,
                                      std::size_t day,
                                      std::size_t free) const {
  auto const row =
      std::span{prices}.subspan((segment * (days_ + 1) + day) * levels_.size(), levels_.size());
  auto const above =
      static_cast<std::size_t>(std::ranges::upper_bound(levels_, free) - levels_.begin());
  if (above == levels_.size()) {
    return row.back();
  }
  auto const past = static_cast<std::int64_t>(free - levels_[above - 1]);
  auto const width = static_cast<std::int64_t>(levels_[above] - levels_[above - 1]);
  return row[above - 1] + (row[above] - row[above - 1]) * past / width;
}

std::int64_t bid_prices::price(table const& prices,
                               std::size_t segment,
                               std::int64_t steps_left,
                               std::size_t free) const {
  auto const day = static_cast<std::size_t>(steps_left / kStepsPerDay);
  if (day >= days_) {
    return price_on_day(prices, segment, days_, free);
  }
  auto const later = price_on_day(prices, segment, day, free);
  auto const earlier = price_on_day(prices, segment, day + 1, free);
  return later + (earlier - later) * (steps_left % kStepsPerDay) / kStepsPerDay;
}

std::uint16_t bid_prices::admitted(free_view const& seats,
                                   stretch stops,
                                   seconds before_departure) const {
  auto const free = seats.free(stops);
  // For a moment, a reader can have the counts of a catalog version with other stops.
  if (free == 0 || before_departure <= kStep || seats.segments() != segments_ ||
      std::to_underlying(stops.to) > segments_) {
    return free;
  }
  auto const fare = count(fares_[fare_position(segments_, stops)]);
  auto const steps_left = (before_departure - seconds{1}) / kStep;
  auto left = std::vector<std::size_t>{};
  for (auto at = std::to_underlying(stops.from); at < std::to_underlying(stops.to); ++at) {
    auto const next = stop_index{static_cast<std::uint16_t>(at + 1)};
    left.push_back(std::max(free, seats.free({stop_index{at}, next})));
  }
  auto const covers_after = [&](std::size_t sold) {
    auto sum = std::int64_t{0};
    auto floor = std::int64_t{0};
    for (auto i = std::size_t{0}; i < left.size(); ++i) {
      auto const segment = std::to_underlying(stops.from) + i;
      sum += price(prices_, segment, steps_left, left[i] - sold);
      floor = std::max(floor, price(floors_, segment, steps_left, left[i] - sold));
    }
    return fare == 0 || std::max(sum, floor) <= fare;
  };
  // Prices rise with each seat that is sold.
  auto low = std::size_t{0};
  for (auto high = std::size_t{free}; low < high;) {
    if (auto const middle = (low + high) / 2; covers_after(middle)) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return static_cast<std::uint16_t>(low);
}

}  // namespace chepiao
