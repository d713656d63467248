#include "sales/inventory/relay.h"

#include <algorithm>
#include <functional>
#include <random>
#include <utility>

#include <gtest/gtest.h>

namespace chepiao::relay_tests {
namespace {

constexpr auto kClass = place_class_id{1};

stop_index stop(int n) {
  return stop_index{static_cast<std::uint16_t>(n)};
}

stretch way(int from, int to) {
  return {stop(from), stop(to)};
}

departure_stock train(int segments, int seats) {
  auto const shape = departure_stock::class_shape{.place_class = kClass,
                                                  .seats = static_cast<std::uint16_t>(seats)};
  return {service_day{20'000}, static_cast<std::uint16_t>(segments), std::span{&shape, 1}};
}

std::vector<int> cuts(relay_parts const& parts) {
  auto out = std::vector<int>{};
  for (auto const& p : parts) {
    out.push_back(std::to_underlying(p.to));
  }
  return out;
}

TEST(relay, is_one_part_when_a_seat_is_free_all_the_way) {
  EXPECT_EQ(cuts(relay_split(untouched_view{5, 1}, way(1, 4), {})), (std::vector{4}));
}

TEST(relay, changes_seats_where_nothing_is_free_all_the_way) {
  auto stock = train(4, 2);
  stock.take(0, seat_index{0}, way(2, 4));
  stock.take(0, seat_index{1}, way(0, 1));
  EXPECT_EQ(stock.count_free(0, way(0, 4)), 0);
  EXPECT_EQ(cuts(relay_split(stock_view{stock, 0}, way(0, 4), {})), (std::vector{2, 4}));
  // Two people need both seats, and one of those is never free at the start.
  EXPECT_TRUE(relay_split(stock_view{stock, 0}, way(0, 4), {.people = 2}).empty());
}

TEST(relay, changes_only_where_that_is_allowed) {
  auto stock = train(4, 2);
  stock.take(0, seat_index{0}, way(2, 4));
  stock.take(0, seat_index{1}, way(0, 1));
  auto const second = std::vector{stop(0), stop(1), stop(4)};
  EXPECT_EQ(cuts(relay_split(stock_view{stock, 0}, way(0, 4), {.change_at = second})),
            (std::vector{1, 4}));
  auto const third = std::vector{stop(3)};
  EXPECT_TRUE(relay_split(stock_view{stock, 0}, way(0, 4), {.change_at = third}).empty());
}

TEST(relay, is_nothing_when_a_segment_is_full) {
  auto stock = train(3, 1);
  stock.take(0, seat_index{0}, way(1, 2));
  EXPECT_TRUE(relay_split(stock_view{stock, 0}, way(0, 3), {.parts_max = 8}).empty());
}

// Every way to cut, by trying: fewest parts, then the longest first ones.
std::vector<int> best_cut(departure_stock const& stock,
                          int from,
                          int to,
                          int people,
                          int parts_max,
                          std::vector<stop_index> const& change_at) {
  auto best = std::vector<int>{};
  auto cut = std::vector<int>{};
  std::function<void(int)> const go_on = [&](int at) {
    if (at == to) {
      auto const shorter = best.empty() || cut.size() < best.size();
      if (shorter || (cut.size() == best.size() && cut > best)) {
        best = cut;
      }
      return;
    }
    if (static_cast<int>(cut.size()) == parts_max) {
      return;
    }
    for (auto next = at + 1; next <= to; ++next) {
      auto const allowed =
          next == to || change_at.empty() || std::ranges::count(change_at, stop(next)) > 0;
      if (!allowed) {
        continue;
      }
      auto seats = 0;
      for (auto seat = 0; seat < stock.seats_in(0); ++seat) {
        seats +=
            stock.is_free(0, seat_index{static_cast<std::uint16_t>(seat)}, way(at, next)) ? 1 : 0;
      }
      if (seats >= people) {
        cut.push_back(next);
        go_on(next);
        cut.pop_back();
      }
    }
  };
  go_on(from);
  return best;
}

TEST(relay, is_found_whenever_there_is_one_with_as_few_changes_as_possible) {
  auto relays = 0;
  for (auto seed = 0U; seed < 400; ++seed) {
    auto draw = std::mt19937{seed};
    auto const pick = [&](int below) {
      return static_cast<int>(draw() % static_cast<unsigned>(below));
    };
    auto const segments = 2 + pick(7);
    auto stock = train(segments, 1 + pick(5));
    for (auto i = 0; i < 40; ++i) {
      auto const from = pick(segments);
      auto const s = way(from, from + 1 + pick(std::min(3, segments - from)));
      auto const seat = seat_index{static_cast<std::uint16_t>(pick(stock.seats_in(0)))};
      if (stock.is_free(0, seat, s) && pick(4) > 0) {
        stock.take(0, seat, s);
      }
    }
    auto change_at = std::vector<stop_index>{};
    for (auto n = 0; seed % 2 == 0 && n <= segments; ++n) {
      if (pick(3) > 0) {
        change_at.push_back(stop(n));
      }
    }
    for (auto from = 0; from < segments; ++from) {
      for (auto to = from + 1; to <= segments; ++to) {
        for (auto const people : {1, 2, 3}) {
          for (auto const parts : {1, 2, 3, 8}) {
            auto const terms = relay_terms{.people = static_cast<std::size_t>(people),
                                           .parts_max = static_cast<std::size_t>(parts),
                                           .change_at = change_at};
            auto const found = relay_split(stock_view{stock, 0}, way(from, to), terms);
            ASSERT_EQ(cuts(found), best_cut(stock, from, to, people, parts, change_at))
                << "seed " << seed << " " << from << "-" << to << " for " << people;
            ASSERT_EQ(cuts(found), cuts(relay_split(counts_view{*stock.counts(), kClass},
                                                    way(from, to), terms)));
            relays += found.size() > 1 ? 1 : 0;
          }
        }
      }
    }
  }
  EXPECT_GT(relays, 1000);
}

TEST(relay, has_seats_for_everybody_in_every_part) {
  auto stock = train(66, 6);
  for (auto seat = 0; seat < 6; ++seat) {
    auto const third = seat / 2 * 22;  // free on one third only, two seats on each
    for (auto segment = 0; segment < 66; ++segment) {
      if (segment < third || segment >= third + 22) {
        stock.take(0, seat_index{static_cast<std::uint16_t>(seat)}, way(segment, segment + 1));
      }
    }
  }
  auto const parts = relay_split(stock_view{stock, 0}, way(0, 66), {.people = 2, .parts_max = 8});
  for (auto const& part : parts) {
    auto const seats = stock.choose(0, part, 2, {}, seat_policy::best_fit);
    ASSERT_TRUE(seats.has_value());
    stock.take(0, (*seats)[0], part);
    stock.take(0, (*seats)[1], part);
  }
  EXPECT_EQ(cuts(parts), (std::vector{22, 44, 66}));
  EXPECT_EQ(stock.counts()->free(kClass, stop(0), stop(1)), 0);
}

}  // namespace
}  // namespace chepiao::relay_tests
