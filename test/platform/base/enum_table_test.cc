#include "platform/base/enum_table.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <stdexcept>

namespace chepiao::enum_table_test {
namespace {

enum class deck : std::uint8_t { lower, upper, level3 };
using deck_name = std::pair<std::string_view, deck>;

template <std::size_t Size>
concept compiles_with = requires(std::array<int, Size> table) { enum_entry(table, deck::lower); };

TEST(enum_table, lists_the_enumerators) {
  EXPECT_EQ(kEnumValues<deck>, (std::array{deck::lower, deck::upper, deck::level3}));
}

TEST(enum_table, compiles_only_with_an_entry_for_each_enumerator) {
  EXPECT_FALSE(compiles_with<2>);
  EXPECT_TRUE(compiles_with<3>);
  EXPECT_FALSE(compiles_with<4>);
}

TEST(enum_table, never_reads_past_its_end) {
  constexpr auto kSeats = std::array{20, 50, 8};
  EXPECT_EQ(enum_entry(kSeats, deck::upper), 50);
  EXPECT_THROW(enum_entry(kSeats, deck{3}), std::out_of_range);
}

TEST(enum_table, notices_a_missing_or_misplaced_row) {
  constexpr auto kLower = deck_name{"lower", deck::lower};
  constexpr auto kUpper = deck_name{"upper", deck::upper};
  constexpr auto kThird = deck_name{"third", deck::level3};
  EXPECT_TRUE(covers_enum(std::array{kLower, kUpper, kThird}));
  EXPECT_FALSE(covers_enum(std::array{kLower, kUpper}));
  EXPECT_FALSE(covers_enum(std::array{kLower, kThird, kUpper}));
}

}  // namespace
}  // namespace chepiao::enum_table_test
