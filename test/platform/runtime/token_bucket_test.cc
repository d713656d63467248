#include "platform/runtime/token_bucket.h"

#include <cstdint>

#include <gtest/gtest.h>

namespace chepiao::token_bucket_tests {
namespace {

constexpr auto kCost = std::int64_t{10};
constexpr auto kCapacity = std::int64_t{30};

int take_all(token_bucket& bucket, std::int64_t now, std::int64_t capacity = kCapacity) {
  auto count = 0;
  while (bucket.take(now, kCost, capacity) == 0) {
    ++count;
  }
  return count;
}

TEST(token_bucket, allows_a_burst_and_then_refills_up_to_its_capacity) {
  auto bucket = token_bucket{};
  EXPECT_EQ(take_all(bucket, 1000), 3);
  EXPECT_EQ(bucket.take(1004, kCost, kCapacity), 6);
  EXPECT_EQ(bucket.time_to_full(1004), 26);
  EXPECT_EQ(take_all(bucket, 1010), 1);
  EXPECT_EQ(take_all(bucket, 9000), 3);
}

TEST(token_bucket, takes_refunds) {
  auto bucket = token_bucket{};
  take_all(bucket, 1000);
  bucket.refund(kCost);
  EXPECT_EQ(bucket.time_to_take(1000, kCost, kCapacity), 0);
  EXPECT_EQ(take_all(bucket, 1000), 1);
}

TEST(token_bucket, keeps_its_tokens_when_resized) {
  auto grown = token_bucket{};
  ASSERT_EQ(grown.take(1000, kCost, kCapacity), 0);
  auto shrunk = grown;
  grown.resize(kCapacity, 100);
  EXPECT_EQ(take_all(grown, 1000, 100), 2);
  shrunk.resize(kCapacity, kCost);
  EXPECT_EQ(take_all(shrunk, 1000, kCost), 1);
}

TEST(token_bucket, is_just_empty_when_clamped_after_the_clock_was_set_back) {
  auto bucket = token_bucket{};
  take_all(bucket, 9000);
  bucket.clamp(1000, kCapacity);
  EXPECT_EQ(bucket.time_to_take(1000, kCost, kCapacity), kCost);
}

}  // namespace
}  // namespace chepiao::token_bucket_tests
