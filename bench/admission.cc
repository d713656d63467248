#include "bench/admission.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <memory>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "bench/bid_prices/best_sale.h"
#include "bench/bid_prices/bid_price_solver.h"
#include "bench/bid_prices/bid_prices.h"
#include "bench/presale.h"
#include "sales/inventory/departure_stock.h"
#include "sales/inventory/quota_plan.h"

namespace chepiao::bench {
namespace {

constexpr auto kClass = place_class_id{0};
constexpr auto kPresale = std::chrono::hours{24 * 15};
constexpr auto kSlots = std::size_t{120};  // prices are solved at the start of each
constexpr auto kTrainingSeed = std::uint64_t{1'000'000};
constexpr auto kFitDays = std::uint64_t{6};

enum class goal : std::uint8_t { load, revenue };

std::int64_t value_of(presale::pair const& p, goal g) {
  return g == goal::load ? p.segments * 100 : p.fare;
}

std::size_t slot_of(double at) {
  return std::min(kSlots - 1, static_cast<std::size_t>(at * static_cast<double>(kSlots)));
}

// What came on other days: people by pair and slot, in thousandths, of a mean day.
class forecast {
 public:
  forecast(presale const& market, double asked, std::uint64_t days)
      : by_slot_(market.pairs().size()) {
    for (auto day = std::uint64_t{0}; day < days; ++day) {
      for (auto const& r : market.day(asked, kTrainingSeed + day)) {
        by_slot_[r.pair][slot_of(r.at)] += 1000;
      }
    }
    for (auto& pair : by_slot_) {
      for (auto& people : pair) {
        people /= days;
      }
    }
  }

  // Every pair a fifth too high or too low.
  forecast made_wrong(std::uint64_t seed) const {
    auto chance = load::random{seed};
    auto out = *this;
    for (auto& pair : out.by_slot_) {
      auto const percent = chance.below(2) == 0 ? 80U : 120U;
      for (auto& people : pair) {
        people = people * percent / 100;
      }
    }
    return out;
  }

  std::uint64_t still_to_come(std::size_t pair, std::size_t slot) const {
    auto sum = std::uint64_t{0};
    for (auto s = slot; s < kSlots; ++s) {
      sum += by_slot_[pair][s];
    }
    return sum;
  }

 private:
  std::vector<std::array<std::uint64_t, kSlots>> by_slot_;
};

// How one way to admit goes through a day.
class admitter {
 public:
  virtual ~admitter() = default;
  virtual admission_policy const& at_slot(std::size_t slot, stock_view const&) = 0;
};

class unchanging final : public admitter {
 public:
  explicit unchanging(admission_policy const& policy) : policy_{policy} {}
  admission_policy const& at_slot(std::size_t, stock_view const&) override { return policy_; }

 private:
  admission_policy const& policy_;
};

class re_solved final : public admitter {
 public:
  re_solved(presale const& market, forecast const& expected, goal g, std::uint32_t futures)
      : market_{market}, forecast_{expected}, goal_{g}, futures_{futures} {}

  admission_policy const& at_slot(std::size_t slot, stock_view const& seats) override {
    if (slot != solved_ || !prices_) {
      auto expected = std::vector<expected_stretch>{};
      for (auto i = std::size_t{0}; i < market_.pairs().size(); ++i) {
        auto const& p = market_.pairs()[i];
        expected.push_back({.stops = p.stops,
                            .fare = minor_units{value_of(p, goal_)},
                            .people_milli = forecast_.still_to_come(i, slot)});
      }
      prices_.emplace(
          bid_prices{.version = static_cast<std::uint32_t>(slot + 1),
                     .classes = {{.place_class = kClass,
                                  .by_segment = solve_bid_prices(
                                      seats, expected, {.futures = futures_, .seed = slot + 1})}}});
      solved_ = slot;
    }
    return *prices_;
  }

 private:
  presale const& market_;
  forecast const& forecast_;
  goal goal_;
  std::uint32_t futures_;
  std::size_t solved_ = 0;
  std::optional<bid_price_policy> prices_;
};

struct sold {
  std::int64_t value = 0;
  std::int64_t segments = 0;
  std::int64_t tickets = 0;
};

class shop {
 public:
  shop(admission_run const& run, presale const& market, goal g)
      : run_{run}, market_{market}, goal_{g} {}

  sold sell(std::vector<presale::request> const& day, admitter& by) const {
    auto const shape = departure_stock::class_shape{.place_class = kClass, .seats = run_.seats};
    auto stock = departure_stock{service_day{20'000}, run_.segments, std::span{&shape, 1}};
    auto const seats = stock_view{stock, 0};
    auto out = sold{};
    for (auto const& r : day) {
      auto const& pair = market_.pairs()[r.pair];
      auto const asked =
          sale_request{.stops = pair.stops,
                       .fare = minor_units{value_of(pair, goal_)},
                       .before_departure = seconds{static_cast<std::int64_t>(
                           (1 - r.at) * static_cast<double>(seconds{kPresale}.count()))}};
      if (by.at_slot(slot_of(r.at), seats).admitted(seats, kClass, asked) == 0) {
        continue;
      }
      auto const chosen = stock.choose(0, pair.stops, 1, {}, seat_policy::best_fit);
      stock.take(0, chosen->front(), pair.stops);
      out.value += value_of(pair, goal_);
      out.segments += pair.segments;
      ++out.tickets;
    }
    return out;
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
        auto by = unchanging{quota};
        value += s.sell(market.day(asked, kTrainingSeed + day), by).value;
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
  sold bound, first, quota, prices, wrong;
};

void add(sold& to, sold const& s) {
  to.value += s.value;
  to.segments += s.segments;
  to.tickets += s.tickets;
}

totals all_days(admission_run const& run, double demand, goal g) {
  auto const market = presale{run.segments, 7};
  auto const asked = demand * run.seats * run.segments;
  auto const learned = forecast{market, asked, run.trained_on};
  auto const s = shop{run, market, g};
  auto const quota = fitted_quota(s, market, asked);
  auto const none = first_come{};
  auto out = totals{};
  for (auto seed = std::uint64_t{1}; seed <= run.days; ++seed) {
    auto const day = market.day(asked, seed);
    auto const wrong = learned.made_wrong(seed);
    auto by_nothing = unchanging{none};
    auto by_quota = unchanging{quota};
    auto by_prices = re_solved{market, learned, g, run.futures};
    auto by_wrong = re_solved{market, wrong, g, run.futures};
    add(out.bound, s.bound(day));
    add(out.first, s.sell(day, by_nothing));
    add(out.quota, s.sell(day, by_quota));
    add(out.prices, s.sell(day, by_prices));
    add(out.wrong, s.sell(day, by_wrong));
  }
  return out;
}

}  // namespace

figures admission(admission_run const& run) {
  auto out = figures{};
  for (auto const g : {goal::load, goal::revenue}) {
    auto const* const what = g == goal::load ? "load" : "revenue";
    auto sums = std::array<double, 4>{};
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
    out.push_back({fmt::format("{}_bid_prices_wrong_least", what), least_wrong});
  }
  return out;
}

}  // namespace chepiao::bench
