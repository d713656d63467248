#include "catalog/import/gtfs_value.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(gtfs_value, times_with_one_digit_hours_and_hours_past_24_are_read) {
  EXPECT_EQ(parse_gtfs_time("9:55:00"), 35'700);
  EXPECT_EQ(parse_gtfs_time("09:55"), 35'700);
  EXPECT_EQ(parse_gtfs_time("110:29:00"), 110 * 3600 + 29 * 60);
  EXPECT_EQ(parse_gtfs_time("00:00:00"), 0);
}

TEST(gtfs_value, nothing_and_negative_times_mean_no_time) {
  for (auto const* text : {"", "-99:00", "-99:00:00"}) {
    EXPECT_EQ(parse_gtfs_time(text), kNoTime);
  }
}

TEST(gtfs_value, what_is_no_time_is_unreadable) {
  for (auto const* text : {"x", "12", "12:60:00", "12:00:60", "1234:00:00", "12:00:00:00", ":00:00",
                           "12::00", "12:00:", "1 2:00:00", "+1:00:00"}) {
    EXPECT_FALSE(parse_gtfs_time(text).has_value()) << text;
  }
}

TEST(gtfs_value, only_whole_numbers_lose_their_zero_decimals) {
  EXPECT_EQ(without_zero_decimals("120.0"), "120");
  for (auto const* text : {"", ".0", "120", "1.10", "A.0", "1.2.0"}) {
    EXPECT_EQ(without_zero_decimals(text), text);
  }
}

TEST(gtfs_value, a_headsign_is_a_number_only_as_a_whole) {
  for (auto const* text : {"4713", "860123", "ICE 91", "G1次"}) {
    EXPECT_TRUE(headsign_is_number(text)) << text;
  }
  for (auto const* text : {"", "Celle", "Pier 39", "PIER 39", "95 St", "1234567", "次"}) {
    EXPECT_FALSE(headsign_is_number(text)) << text;
  }
}

TEST(gtfs_value, public_numbers_look_like_train_numbers) {
  for (auto const* text : {"581", "H225", "G1", "AMK63", "1"}) {
    EXPECT_TRUE(looks_like_public_number(text)) << text;
  }
  for (auto const* text : {"", "1000994", "trip-1", "ABCD1", "G", "12a", "t1"}) {
    EXPECT_FALSE(looks_like_public_number(text)) << text;
  }
}

}  // namespace
}  // namespace chepiao
