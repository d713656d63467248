#include "platform/db/values.h"

#include <vector>

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(sql_values, are_read_as_they_were_bound) {
  auto db = sql::connection{":memory:"};
  auto const time = instant{milliseconds{-5}};
  auto const bytes = std::vector{std::byte{0}, std::byte{255}};
  auto query = db.prepare("SELECT ?, ?, ?, ?, ?");
  ASSERT_TRUE(
      fill(query, UINT64_MAX, "text", bytes, std::optional{time}, std::optional<instant>{}).step());
  EXPECT_EQ(value_at<std::uint64_t>(query, 0), UINT64_MAX);
  EXPECT_EQ(value_at<std::string>(query, 1), "text");
  EXPECT_EQ(value_at<std::vector<std::byte>>(query, 2), bytes);
  EXPECT_EQ(value_at<std::optional<instant>>(query, 3), time);
  EXPECT_EQ(value_at<std::optional<instant>>(query, 4), std::nullopt);
}

TEST(sql_values, empty_text_and_empty_blobs_are_not_null) {
  auto db = sql::connection{":memory:"};
  auto query = db.prepare("SELECT typeof(?) || ' ' || typeof(?)");
  ASSERT_TRUE(fill(query, std::string_view{}, std::span<std::byte const>{}).step());
  EXPECT_EQ(query.text(0), "text blob");
}

}  // namespace
}  // namespace chepiao
