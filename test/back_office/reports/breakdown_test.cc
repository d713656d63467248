#include <algorithm>
#include <map>
#include <tuple>

#include <gtest/gtest.h>

#include "back_office/reports/breakdown_cache.h"
#include "test/support/seeded_rng.h"

namespace chepiao::reports::breakdown_tests {
namespace {

using ranked_rows = std::vector<std::pair<std::uint64_t, breakdown_values>>;
using sums_by_day = std::map<std::int32_t, std::map<std::uint64_t, breakdown_values>>;

ranked_rows naive_ranking(sums_by_day const& days, breakdown_query const& query) {
  auto sums = std::map<std::uint64_t, breakdown_values>{};
  for (auto const& [day, keys] : days) {
    for (auto const& [key, values] : keys) {
      if (day >= query.range.from.days && day <= query.range.until.days &&
          (!query.matches || query.matches(key))) {
        add_values(sums[key], values);
      }
    }
  }
  std::erase_if(sums, [](auto const& each) { return each.second == breakdown_values{}; });
  auto out = ranked_rows{sums.begin(), sums.end()};
  std::ranges::stable_sort(out, {}, [&](auto const& each) {
    return each.second.at(query.order.value) * (query.order.descending ? -1 : 1);
  });
  return out;
}

TEST(breakdown_ranking, equals_a_naive_one_while_batches_arrive_and_are_merged) {
  auto db = sql::connection{":memory:"};
  db.execute(kBreakdownSchema);
  auto writer = breakdown_writer{db};
  auto cache = breakdown_cache{};
  auto model = sums_by_day{};
  auto rng = test::seeded_rng{7};
  auto const pick = [&](int bound) {
    return static_cast<int>(rng.below(static_cast<std::uint64_t>(bound)));
  };
  auto const expect_ranking = [&](breakdown_query const& query) {
    auto expected = naive_ranking(model, query);
    auto const ranking = cache.rank(db, query);
    auto total = breakdown_values{};
    std::ranges::for_each(expected, [&](auto const& each) { add_values(total, each.second); });
    EXPECT_EQ(std::tie(ranking.keys, ranking.total), std::tuple(expected.size(), total));
    expected.resize(std::min(expected.size(), query.count));
    auto actual = ranked_rows{};
    for (auto const& entry : ranking.first) {
      actual.emplace_back(entry.key, entry.values);
    }
    EXPECT_EQ(actual, expected);
  };

  for (auto batch = 0; batch < 300 && !HasFailure(); ++batch) {
    auto const drift = batch / 60 % 2 == 0 ? 0 : -3;  // at times refunds thin out the leaders
    for (auto i = 0; i < 80; ++i) {
      auto const day = pick(3);
      auto const entry = breakdown_entry{rng.below(3000), {pick(4) + drift, pick(2), pick(9) - 4}};
      writer.add({{}, {}, {day}}, entry);
      add_values(model[day][entry.key], entry.values);
    }
    writer.flush();
    if (batch % 4 == 0) {
      expect_ranking({.range = {{}, {}, {0}, {2}}, .order = {}, .count = 200});
    }
    if (batch % 45 == 0) {  // so seldom that its unread batches get merged with read ones
      auto const range = breakdown_range{{}, {}, {1}, {2}};
      expect_ranking({.range = range, .order = {2, false}, .count = 50});
      expect_ranking({.range = range, .order = {1, true}, .count = 1000});
      expect_ranking({range, {}, 20, [](std::uint64_t key) { return key % 7 == 0; }});
    }
  }
  EXPECT_LE(std::stoi(db.query_text("SELECT count(*) FROM breakdown_batches")), 3 * 48);
}

}  // namespace
}  // namespace chepiao::reports::breakdown_tests
