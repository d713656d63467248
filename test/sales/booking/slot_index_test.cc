#include "sales/booking/state/slot_index.h"

#include <future>
#include <map>
#include <vector>

#include <gtest/gtest.h>

#include "sales/booking/state/chunked.h"
#include "test/support/seeded_rng.h"

namespace chepiao {
namespace {

TEST(slot_index, agrees_with_a_map_under_random_use) {
  auto chance = test::seeded_rng{3};
  auto keys = std::vector<std::uint64_t>{};  // by slot
  auto live = std::map<std::uint64_t, std::uint32_t>{};
  auto index = slot_index{};
  auto const weak_hash = [&](std::uint32_t slot) { return keys[slot] / 3; };  // neighbours collide
  auto const find = [&](std::uint64_t key) {
    return index.find(key / 3, [&](std::uint32_t slot) { return keys[slot] == key; });
  };
  for (auto i = 0; i < 50'000; ++i) {
    auto const key = chance.below(600);
    auto const known = live.find(key);
    ASSERT_EQ(find(key), known == live.end() ? slot_index::kNone : known->second);
    if (known == live.end()) {
      keys.push_back(key);
      live[key] = static_cast<std::uint32_t>(keys.size() - 1);
      index.insert(live[key], weak_hash);
    } else {
      index.erase(known->second, weak_hash);
      live.erase(known);
    }
    ASSERT_EQ(index.size(), live.size());
  }
}

TEST(slot_index, is_empty_at_first) {
  EXPECT_EQ(slot_index{}.find(0, [](std::uint32_t) { return true; }), slot_index::kNone);
}

template <typename Index>
void expect_growth_and_shrinkage(std::uint32_t stride) {
  constexpr auto kEntries = std::uint32_t{20'000};
  auto const hash = [](std::uint32_t slot) { return mixed(slot); };
  auto index = Index{};
  for (auto i = 0U; i < kEntries; ++i) {
    index.insert(i * stride, hash);
  }
  auto const full = index.memory_bytes();
  for (auto i = 0U; i < kEntries; ++i) {
    if (i % 20 != 0) {
      index.erase(i * stride, hash);
    }
  }
  EXPECT_LT(index.memory_bytes(), full / 4);
  for (auto i = 0U; i < kEntries; ++i) {
    auto const slot = i * stride;
    ASSERT_EQ(index.find(hash(slot), [&](std::uint32_t other) { return other == slot; }),
              i % 20 == 0 ? slot : Index::kNone);
  }
}

TEST(slot_index, grows_and_shrinks_with_slots_of_any_size) {
  for (auto const stride : {1U, 214'000U}) {
    expect_growth_and_shrinkage<slot_index>(stride);
    expect_growth_and_shrinkage<wide_slot_index>(stride);
  }
}

TEST(slot_index, takes_at_most_six_bytes_per_entry) {
  auto index = slot_index{};
  for (auto slot = std::uint32_t{0}; slot < 100'000; ++slot) {
    index.insert(slot, [](std::uint32_t s) { return mixed(s); });
  }
  EXPECT_LE(index.memory_bytes(), 600'000U);
}

TEST(chunked, is_read_by_another_thread_as_it_was_frozen) {
  auto list = chunked<int, 16>{};
  for (auto i = 0; i < 1'000; ++i) {
    list.push_back(1);
  }
  auto sum = std::async(std::launch::async, [frozen = list.freeze()] {
    auto rows = chunked<int, 16>::frozen::cursor{frozen};
    auto total = 0;
    for (auto i = std::size_t{0}; i < frozen.size(); ++i) {
      total += rows[i];
    }
    return total;
  });
  for (auto i = list.size(); i-- > 0;) {
    list[i] = 2;
    list.push_back(3);
  }
  EXPECT_EQ(sum.get(), 1'000);
}

TEST(chunked, keeps_its_elements_where_they_are) {
  auto list = chunked<int>{};
  list.push_back(7);
  auto const* const first = &list[0];
  for (auto i = 1; i < 10'000; ++i) {
    list.push_back(i);
  }
  EXPECT_EQ(first, &list[0]);
  EXPECT_EQ(*first, 7);
  EXPECT_EQ(list[9'999], 9'999);
  EXPECT_EQ(list.size(), 10'000U);
}

}  // namespace
}  // namespace chepiao
