#include "bench/admission.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <memory>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "bench/bid_prices/best_sale.h"
#include "bench/presale.h"
#include "sales/inventory/departure_stock.h"
#include "sales/inventory/quota_plan.h"
#include "sales/quota/bid_price_quota.h"
#include "sales/quota/demand_estimate.h"

namespace chepiao::bench {
namespace {

constexpr auto kClass = place_class_id{0};
constexpr auto kDays = std::size_t{15};
constexpr auto kPresale = std::chrono::hours{24 * kDays};
constexpr auto kTrainingSeed = std::uint64_t{1'000'000};
constexpr auto kFitDays = std::uint64_t{6};

enum class goal : std::uint8_t { load, revenue };

std::int64_t value_of(presale::pair const& p, goal g) {
  return g == goal::load ? p.segments * 100 : p.fare;
}

std::size_t days_before(presale::request const& r) {
  return std::min(kDays - 1, static_cast<std::size_t>((1 - r.at) * kDays));
}

using forecast = std::vector<expected_demand>;

// The mean of all requests on other days, refused ones included.
forecast mean_demand(presale const& market, double asked, std::uint64_t days) {
  auto out = forecast{};
  for (auto const& p : market.pairs()) {
    out.push_back({p.stops, std::vector<double>(kDays)});
  }
  for (auto day = std::uint64_t{0}; day < days; ++day) {
    for (auto const& r : market.day(asked, kTrainingSeed + day)) {
      out[r.pair].by_day[days_before(r)] += 1 / static_cast<double>(days);
    }
  }
  return out;
}

// Every pair a fifth too high or too low.
forecast made_wrong(forecast right, std::uint64_t seed) {
  auto chance = load::random{seed};
  for (auto& pair : right) {
    auto const factor = chance.below(2) == 0 ? 0.8 : 1.2;
    for (auto& people : pair.by_day) {
      people *= factor;
    }
  }
  return right;
}

struct sold {
  std::int64_t value = 0;
  std::int64_t segments = 0;
  std::int64_t tickets = 0;
  past_departure sales{};  // of one day only
};

class shop {
 public:
  shop(admission_run const& run, presale const& market, goal g)
      : run_{run}, market_{market}, goal_{g} {}

  sold sell(std::vector<presale::request> const& day, admission_policy const& by) const {
    auto const shape = departure_stock::class_shape{.place_class = kClass, .seats = run_.seats};
    auto stock = departure_stock{service_day{20'000}, run_.segments, std::span{&shape, 1}};
    auto const seats = counts_view{*stock.counts(), kClass};
    auto out = sold{};
    for (auto const& r : day) {
      auto const& pair = market_.pairs()[r.pair];
      auto const asked =
          sale_request{.stops = pair.stops,
                       .before_departure = seconds{static_cast<std::int64_t>(
                           (1 - r.at) * static_cast<double>(seconds{kPresale}.count()))}};
      if (by.admitted(seats, kClass, asked) == 0) {
        continue;
      }
      auto const chosen = stock.choose(0, pair.stops, 1, {}, seat_policy::best_fit);
      stock.take(0, chosen->front(), pair.stops);
      out.value += value_of(pair, goal_);
      out.segments += pair.segments;
      ++out.tickets;
      out.sales.push_back({pair.stops, days_before(r), 1});
    }
    return out;
  }

  // The server's own policy.
  bid_price_quota priced_by(forecast const& expected) const {
    static auto const kNoProtections = static_quota{{}};
    auto fares = std::vector<minor_units>(std::size_t{run_.segments} * run_.segments);
    for (auto const& p : market_.pairs()) {
      fares[bid_prices::fare_position(run_.segments, p.stops)] = minor_units{value_of(p, goal_)};
    }
    return {kNoProtections,
            {{kClass, std::make_shared<bid_prices const>(run_.segments, run_.seats,
                                                         std::move(fares), expected)}}};
  }

  // The server's own forecast, from days that were sold first come, first served.
  forecast from_past_sales(double asked) const {
    auto past = std::vector<past_departure>{};
    for (auto day = std::uint64_t{0}; day < run_.trained_on; ++day) {
      past.push_back(sell(market_.day(asked, kTrainingSeed + day), first_come{}).sales);
    }
    return estimate_demand(run_.segments, run_.seats, past);
  }

  sold bound(std::vector<presale::request> const& day) const {
    auto wanted = std::vector<wanted_stretch>{};
    for (auto const& p : market_.pairs()) {
      wanted.push_back({.stops = p.stops, .value = value_of(p, goal_), .people = 0});
    }
    for (auto const& r : day) {
      ++wanted[r.pair].people;
    }
    auto const best = sell_best(std::vector<std::uint32_t>(run_.segments, run_.seats), wanted);
    auto out = sold{.value = best.value, .segments = 0, .tickets = 0};
    for (auto i = std::size_t{0}; i < best.sold.size(); ++i) {
      out.segments += best.sold[i] * market_.pairs()[i].segments;
      out.tickets += best.sold[i];
    }
    return out;
  }

 private:
  admission_run const& run_;
  presale const& market_;
  goal goal_;
};

// Seats for long journeys, half of them until the middle of the sale, none in its last seventh.
static_quota quota_for(std::uint16_t segments_min, std::uint16_t permille) {
  return static_quota{{.name = "long journeys",
                       .version = 1,
                       .protections = {{.segments_min = segments_min,
                                        .permille = permille,
                                        .releases = {{kPresale / 2, 500}, {kPresale / 7, 0}}}}}};
}

// The one that sells best on days of the training.
static_quota fitted_quota(shop const& s, presale const& market, double asked) {
  auto best = quota_for(2, 0);
  auto best_value = std::int64_t{-1};
  for (auto const length : {2, 3, 4, 6, 8}) {
    for (auto const permille : {0, 100, 200, 300, 400, 500, 600, 800}) {
      auto const quota =
          quota_for(static_cast<std::uint16_t>(length), static_cast<std::uint16_t>(permille));
      auto value = std::int64_t{0};
      for (auto day = std::uint64_t{0}; day < kFitDays; ++day) {
        value += s.sell(market.day(asked, kTrainingSeed + day), quota).value;
      }
      if (value > best_value) {
        best_value = value;
        best = quota;
      }
    }
  }
  return best;
}

struct totals {
  sold bound, first, quota, prices, wrong, from_sales;
};

void add(sold& to, sold const& s) {
  to.value += s.value;
  to.segments += s.segments;
  to.tickets += s.tickets;
}

totals all_days(admission_run const& run, double demand, goal g) {
  auto const market = presale{run.segments, 7};
  auto const asked = demand * run.seats * run.segments;
  auto const learned = mean_demand(market, asked, run.trained_on);
  auto const s = shop{run, market, g};
  auto const quota = fitted_quota(s, market, asked);
  auto const by_prices = s.priced_by(learned);
  auto const by_past_sales = s.priced_by(s.from_past_sales(asked));
  auto out = totals{};
  for (auto seed = std::uint64_t{1}; seed <= run.days; ++seed) {
    auto const day = market.day(asked, seed);
    add(out.bound, s.bound(day));
    add(out.first, s.sell(day, first_come{}));
    add(out.quota, s.sell(day, quota));
    add(out.prices, s.sell(day, by_prices));
    add(out.wrong, s.sell(day, s.priced_by(made_wrong(learned, seed))));
    add(out.from_sales, s.sell(day, by_past_sales));
  }
  return out;
}

}  // namespace

figures admission(admission_run const& run) {
  auto out = figures{};
  for (auto const g : {goal::load, goal::revenue}) {
    auto const* const what = g == goal::load ? "load" : "revenue";
    auto sums = std::array<double, 5>{};
    auto least_wrong = 1.0;
    for (auto const demand : run.demands) {
      auto const seen = all_days(run, demand, g);
      auto const say = [&](char const* who, sold const& s) {
        auto const share = static_cast<double>(s.value) / static_cast<double>(seen.bound.value);
        out.push_back({fmt::format("{}_{}_at_{}", what, who, demand), share});
        return share;
      };
      sums[0] += say("first_come", seen.first);
      sums[1] += say("static_quota", seen.quota);
      sums[2] += say("bid_prices", seen.prices);
      auto const wrong = say("bid_prices_wrong", seen.wrong);
      sums[3] += wrong;
      sums[4] += say("bid_prices_from_sales", seen.from_sales);
      least_wrong = std::min(least_wrong, wrong);
      auto const days = static_cast<double>(run.days);
      out.push_back({fmt::format("{}_bound_of_capacity_at_{}", what, demand),
                     static_cast<double>(seen.bound.segments) / (days * run.seats * run.segments)});
      // Where only the load counts, many a number of tickets makes the same load.
      if (g == goal::revenue) {
        for (auto const& [who, s] :
             {std::pair{"first_come", seen.first}, std::pair{"bid_prices", seen.prices},
              std::pair{"bound", seen.bound}}) {
          out.push_back({fmt::format("tickets_a_day_{}_at_{}", who, demand),
                         static_cast<double>(s.tickets) / days});
        }
      }
    }
    auto const levels = static_cast<double>(run.demands.size());
    out.push_back({fmt::format("{}_first_come", what), sums[0] / levels});
    out.push_back({fmt::format("{}_static_quota", what), sums[1] / levels});
    out.push_back({fmt::format("{}_bid_prices", what), sums[2] / levels});
    out.push_back({fmt::format("{}_bid_prices_wrong", what), sums[3] / levels});
    out.push_back({fmt::format("{}_bid_prices_from_sales", what), sums[4] / levels});
    out.push_back({fmt::format("{}_bid_prices_wrong_least", what), least_wrong});
  }
  return out;
}

}  // namespace chepiao::bench
