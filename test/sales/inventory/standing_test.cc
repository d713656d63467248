#include <algorithm>
#include <random>
#include <utility>

#include <gtest/gtest.h>

#include "sales/inventory/departure_stock.h"

namespace chepiao::standing_tests {
namespace {

constexpr auto kSeated = place_class_id{1};
constexpr auto kSecond = place_class_id{2};

stretch way(int from, int to) {
  return {stop_index{static_cast<std::uint16_t>(from)}, stop_index{static_cast<std::uint16_t>(to)}};
}

departure_stock train(int segments, int cap) {
  auto const shapes = std::vector<departure_stock::class_shape>{
      {.place_class = kSeated, .seats = 3},
      {.place_class = kSecond, .seats = 5, .standing = static_cast<std::uint16_t>(cap)}};
  return {service_day{20'000}, static_cast<std::uint16_t>(segments), shapes};
}

TEST(standing, has_room_as_long_as_the_fullest_segment_has) {
  auto stock = train(4, 3);
  stock.take_standing(1, way(0, 2), 2);
  stock.take_standing(1, way(1, 4), 1);
  EXPECT_EQ(stock.stand_free(1, way(0, 1)), 1);
  EXPECT_EQ(stock.stand_free(1, way(1, 2)), 0);
  EXPECT_EQ(stock.stand_free(1, way(0, 4)), 0);
  EXPECT_EQ(stock.stand_free(1, way(2, 4)), 2);
  EXPECT_EQ(stock.counts()->standing(kSecond, stop_index{2}, stop_index{4}), 2);
}

TEST(standing, takes_no_seat) {
  auto stock = train(4, 3);
  stock.take_standing(1, way(0, 4), 3);
  EXPECT_EQ(stock.count_free(1, way(0, 4)), 5);
  EXPECT_EQ(stock.counts()->free(kSecond, stop_index{0}, stop_index{4}), 5);
}

TEST(standing, is_nothing_in_a_class_for_seated_people) {
  auto const stock = train(4, 3);
  EXPECT_EQ(stock.stand_free(0, way(0, 4)), 0);
  EXPECT_EQ(stock.standing_cap(0), 0);
  EXPECT_EQ(stock.counts()->standing(kSeated, stop_index{0}, stop_index{4}), 0);
  EXPECT_EQ(stock.counts()->standing(place_class_id{9}, stop_index{0}, stop_index{4}),
            std::nullopt);
  EXPECT_EQ(stock.counts()->standing(kSecond, stop_index{0}, stop_index{5}), std::nullopt);
}

TEST(standing, changes_the_version_that_readers_remember) {
  auto stock = train(4, 3);
  auto const before = stock.counts()->version();
  stock.take_standing(1, way(0, 1), 1);
  auto const taken = stock.counts()->version();
  EXPECT_GT(taken, before);
  stock.give_standing(1, way(0, 1), 1);
  EXPECT_GT(stock.counts()->version(), taken);
}

TEST(standing, costs_memory_only_where_somebody_may_stand) {
  EXPECT_GT(train(15, 1).memory_bytes(), train(15, 0).memory_bytes() + 15 * 16);
}

TEST(standing, agrees_with_counting_people_over_random_sales_and_returns) {
  for (auto seed = 0U; seed < 20; ++seed) {
    auto draw = std::mt19937{seed};
    auto const pick = [&](int below) {
      return static_cast<int>(draw() % static_cast<unsigned>(below));
    };
    auto const segments = 1 + pick(seed % 5 == 0 ? 66 : 10);
    auto const cap = 1 + pick(40);
    auto stock = train(segments, cap);
    auto people = std::vector<int>(static_cast<std::size_t>(segments));
    struct group {
      int from, to, size;
    };
    auto standing = std::vector<group>{};
    auto const room = [&](int from, int to) {
      return cap - *std::max_element(people.begin() + from, people.begin() + to);
    };
    for (auto step = 0; step < 300; ++step) {
      if (!standing.empty() && pick(3) == 0) {
        auto const i = static_cast<std::size_t>(pick(static_cast<int>(standing.size())));
        auto const back = std::exchange(standing[i], standing.back());
        standing.pop_back();
        stock.give_standing(1, way(back.from, back.to), static_cast<std::uint16_t>(back.size));
        std::for_each(people.begin() + back.from, people.begin() + back.to,
                      [&](int& n) { n -= back.size; });
      } else {
        auto const from = pick(segments);
        auto const to = from + 1 + pick(segments - from);
        auto const size = 1 + pick(5);
        if (stock.stand_free(1, way(from, to)) < size) {
          ASSERT_LT(room(from, to), size);
          continue;
        }
        stock.take_standing(1, way(from, to), static_cast<std::uint16_t>(size));
        std::for_each(people.begin() + from, people.begin() + to, [&](int& n) { n += size; });
        standing.push_back({from, to, size});
      }
      if (step % 20 != 0) {
        continue;
      }
      for (auto from = 0; from < segments; ++from) {
        for (auto to = from + 1; to <= segments; ++to) {
          auto const w = way(from, to);
          ASSERT_EQ(stock.stand_free(1, w), room(from, to));
          ASSERT_EQ(stock.counts()->standing(kSecond, w.from, w.to), room(from, to));
        }
      }
    }
  }
}

using standing_death = testing::Test;

TEST(standing_death, refuses_more_than_there_is_room_for_and_to_give_back_what_nobody_took) {
  auto stock = train(3, 2);
  stock.take_standing(1, way(1, 2), 1);
  EXPECT_DEATH(stock.take_standing(1, way(0, 3), 2), "CHECK failed");
  EXPECT_DEATH(stock.give_standing(1, way(0, 3), 1), "CHECK failed");
  EXPECT_DEATH(stock.take_standing(0, way(0, 1), 1), "CHECK failed");
}

}  // namespace
}  // namespace chepiao::standing_tests
