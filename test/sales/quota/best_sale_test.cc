#include "bench/bid_prices/best_sale.h"

#include <functional>
#include <random>
#include <utility>

#include <gtest/gtest.h>

namespace chepiao::best_sale_tests {
namespace {

stretch way(int from, int to) {
  return {stop_index{static_cast<std::uint16_t>(from)}, stop_index{static_cast<std::uint16_t>(to)}};
}

std::int64_t worth_of(best_sale const& sale, stretch s) {
  auto sum = std::int64_t{0};
  for (auto i = std::to_underlying(s.from); i < std::to_underlying(s.to); ++i) {
    sum += sale.worths[i];
  }
  return sum;
}

// Every way to sell, by trying.
std::int64_t best_by_trying(std::vector<std::uint32_t> room,
                            std::vector<wanted_stretch> const& wanted) {
  std::function<std::int64_t(std::size_t)> const go_on = [&](std::size_t next) -> std::int64_t {
    if (next == wanted.size()) {
      return 0;
    }
    auto const& w = wanted[next];
    auto best = std::int64_t{0};
    auto sold = std::uint32_t{0};
    for (;; ++sold) {
      best = std::max(best, std::int64_t{sold} * w.value + go_on(next + 1));
      auto fits = sold < w.people;
      for (auto i = std::to_underlying(w.stops.from); i < std::to_underlying(w.stops.to); ++i) {
        fits = fits && room[i] > 0;
      }
      if (!fits) {
        break;
      }
      for (auto i = std::to_underlying(w.stops.from); i < std::to_underlying(w.stops.to); ++i) {
        --room[i];
      }
    }
    for (auto i = std::to_underlying(w.stops.from); i < std::to_underlying(w.stops.to); ++i) {
      room[i] += sold;
    }
    return best;
  };
  return go_on(0);
}

TEST(best_sale, prefers_one_long_journey_to_a_short_one_and_two_short_ones_to_it) {
  auto const room = std::vector<std::uint32_t>{1, 1};
  auto const one = std::vector<wanted_stretch>{{way(0, 1), 60, 1}, {way(0, 2), 100, 1}};
  EXPECT_EQ(sell_best(room, one).sold, (std::vector<std::uint32_t>{0, 1}));
  auto const two =
      std::vector<wanted_stretch>{{way(0, 1), 60, 1}, {way(0, 2), 100, 1}, {way(1, 2), 50, 1}};
  EXPECT_EQ(sell_best(room, two).sold, (std::vector<std::uint32_t>{1, 0, 1}));
}

TEST(best_sale, is_worth_nothing_more_where_everybody_has_a_seat) {
  auto const sale =
      sell_best(std::vector<std::uint32_t>{5, 5}, std::vector<wanted_stretch>{{way(0, 2), 100, 3}});
  EXPECT_EQ(sale.value, 300);
  EXPECT_EQ(sale.worths, (std::vector<std::int64_t>{0, 0}));
}

TEST(best_sale, sells_nothing_where_there_is_no_room) {
  auto const sale = sell_best(std::vector<std::uint32_t>{0, 4},
                              std::vector<wanted_stretch>{{way(0, 2), 100, 3}, {way(1, 2), 10, 9}});
  EXPECT_EQ(sale.sold, (std::vector<std::uint32_t>{0, 4}));
  EXPECT_EQ(sell_best({}, {}).value, 0);
}

TEST(best_sale, is_the_best_of_all_ways_and_its_worths_prove_it) {
  for (auto seed = 0U; seed < 400; ++seed) {
    auto draw = std::mt19937{seed};
    auto const pick = [&](int below) {
      return static_cast<int>(draw() % static_cast<unsigned>(below));
    };
    auto const segments = 1 + pick(6);
    auto room = std::vector<std::uint32_t>{};
    for (auto i = 0; i < segments; ++i) {
      room.push_back(static_cast<std::uint32_t>(pick(5)));
    }
    auto wanted = std::vector<wanted_stretch>{};
    for (auto i = 0; i < 6; ++i) {
      auto const from = pick(segments);
      wanted.push_back({way(from, from + 1 + pick(segments - from)), pick(20),
                        static_cast<std::uint32_t>(pick(4))});
    }
    auto const sale = sell_best(room, wanted);
    ASSERT_EQ(sale.value, best_by_trying(room, wanted)) << "seed " << seed;
    auto used = std::vector<std::uint32_t>(room.size());
    for (auto i = std::size_t{0}; i < wanted.size(); ++i) {
      ASSERT_LE(sale.sold[i], wanted[i].people);
      for (auto at = std::to_underlying(wanted[i].stops.from);
           at < std::to_underlying(wanted[i].stops.to); ++at) {
        used[at] += sale.sold[i];
      }
      // Halves are rounded down, one for each segment.
      auto const worth = worth_of(sale, wanted[i].stops);
      if (sale.sold[i] < wanted[i].people) {
        ASSERT_GE(worth, wanted[i].value - segments) << "seed " << seed;
      }
      if (sale.sold[i] > 0) {
        ASSERT_LE(worth, wanted[i].value) << "seed " << seed;
      }
    }
    for (auto i = std::size_t{0}; i < room.size(); ++i) {
      ASSERT_LE(used[i], room[i]);
      ASSERT_TRUE(used[i] == room[i] || sale.worths[i] == 0) << "seed " << seed;
      ASSERT_GE(sale.worths[i], 0);
    }
  }
}

}  // namespace
}  // namespace chepiao::best_sale_tests
