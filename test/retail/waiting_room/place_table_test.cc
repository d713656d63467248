#include "retail/waiting_room/place_table.h"

#include <atomic>
#include <thread>

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(place_table, keeps_as_many_as_it_promised) {
  auto table = place_table{1'000};
  for (auto i = std::uint32_t{1}; i <= 1'000; ++i) {
    table.put(entrant{std::uint64_t{i} << 40U}, {.place = i});  // all begin at the same slot
  }
  for (auto i = std::uint32_t{1}; i <= 1'000; ++i) {
    EXPECT_EQ(table.find(entrant{std::uint64_t{i} << 40U}), standing{.place = i});
  }
  EXPECT_EQ(table.find(entrant{5}), std::nullopt);
}

TEST(place_table, tells_the_opening_from_not_yet) {
  auto table = place_table{2};
  auto const at_once = standing{.place = 1, .let_in = milliseconds{0}};
  table.put(entrant{1}, {.place = 1});
  EXPECT_EQ(table.find(entrant{1})->let_in, std::nullopt);
  table.put(entrant{1}, at_once);
  EXPECT_EQ(table.find(entrant{1}), at_once);
}

TEST(place_table, shows_readers_whole_standings) {
  constexpr auto kPeople = std::uint32_t{50'000};
  auto table = place_table{kPeople};
  auto done = std::atomic<bool>{false};
  auto torn = std::atomic<int>{0};
  auto reader = std::thread{[&] {
    while (!done) {
      for (auto i = std::uint32_t{1}; i <= kPeople; i += 7) {
        auto const found = table.find(entrant{i * 0x9E37'79B9ULL});
        auto const fits =
            !found || (found->place == i && (!found->let_in || *found->let_in == milliseconds{i}));
        torn += fits ? 0 : 1;
      }
    }
  }};
  for (auto i = std::uint32_t{1}; i <= kPeople; ++i) {
    table.put(entrant{i * 0x9E37'79B9ULL}, {.place = i});
    table.put(entrant{i * 0x9E37'79B9ULL}, {.place = i, .let_in = milliseconds{i}});
  }
  done = true;
  reader.join();
  EXPECT_EQ(torn, 0);
}

}  // namespace
}  // namespace chepiao
