#include "sales/inventory/seat_wish.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

seat_wish parsed(std::string_view text) {
  auto const wish = parse_seat_wish(text);
  EXPECT_TRUE(wish.has_value()) << text;
  return wish.value_or(seat_wish{});
}

TEST(seat_wish, names_letters_in_two_rows) {
  auto const wish = parsed("1A 1b,2F");
  ASSERT_EQ(wish.letters.size(), 3U);
  EXPECT_EQ(wish.letters[1], (seat_wish::lettered{1, 'B'}));
  EXPECT_EQ(wish.letters[2], (seat_wish::lettered{2, 'F'}));
  EXPECT_EQ(parsed("1A1B2F"), wish);
}

TEST(seat_wish, counts_kinds) {
  auto const wish = parsed("window lower=2 window aisle=0 strictly together forward");
  EXPECT_EQ(wish.of(place_kind::window), 2);
  EXPECT_EQ(wish.of(place_kind::lower_berth), 2);
  EXPECT_EQ(wish.of(place_kind::aisle), 0);
  EXPECT_EQ(wish.how, seat_wish::force::strictly);
  EXPECT_EQ(wish.same_coach, 1);
  EXPECT_EQ(wish.facing, place_facing::forward);
}

TEST(seat_wish, may_be_no_wish) {
  EXPECT_TRUE(parsed("").is_empty());
  EXPECT_TRUE(parsed("  , ").is_empty());
  EXPECT_TRUE(parsed("lower=0 strictly").is_empty());
  EXPECT_FALSE(parsed("together").is_empty());
}

TEST(seat_wish, is_refused_when_it_says_anything_else) {
  for (auto const* const text :
       {"0A", "3A", "1", "1A1", "1A 1A", "A1", "1a1A", "11", "door", "window=", "window=x",
        "window=17", "window=9 window=9", "window=-1", "lower=1x", "1A window", "strictly=1",
        "1A1B1C1D1E1F1G1H1I1J1K1L1M1N1O1P1Q"}) {
    auto const wish = parse_seat_wish(text);
    ASSERT_FALSE(wish.has_value()) << text;
    EXPECT_EQ(wish.error(), (refusal{refusal_code::invalid_field, "wish"})) << text;
  }
  EXPECT_FALSE(parse_seat_wish(std::string(201, ' ')).has_value());
}

}  // namespace
}  // namespace chepiao
