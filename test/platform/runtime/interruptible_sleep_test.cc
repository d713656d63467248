#include "platform/runtime/interruptible_sleep.h"

#include <chrono>
#include <thread>

#include <gtest/gtest.h>

namespace chepiao::interruptible_sleep_tests {
namespace {

using namespace std::chrono_literals;

bool lasts_its_time(interruptible_sleep& sleep) {
  auto const start = std::chrono::steady_clock::now();
  sleep.wait(5ms);
  return std::chrono::steady_clock::now() - start >= 5ms;
}

TEST(interruptible_sleep, wake_ends_one_wait) {
  auto sleep = interruptible_sleep{};
  sleep.wake();
  EXPECT_TRUE(sleep.wait(1h));
  EXPECT_TRUE(lasts_its_time(sleep));
  EXPECT_FALSE(sleep.is_over());
}

TEST(interruptible_sleep, stop_ends_all_waits) {
  auto sleep = interruptible_sleep{};
  auto const first = std::jthread{[&] { EXPECT_FALSE(sleep.wait(1h)); }};
  auto const second = std::jthread{[&] { EXPECT_FALSE(sleep.wait(1h)); }};
  sleep.stop();
  EXPECT_FALSE(sleep.wait(1h));
  EXPECT_TRUE(sleep.is_over());
}

TEST(interruptible_sleep, can_keep_waiting_after_stop) {
  auto sleep = interruptible_sleep{interruptible_sleep::after_stop::keep_waiting};
  sleep.stop();
  EXPECT_FALSE(sleep.wait(1h));
  EXPECT_TRUE(lasts_its_time(sleep));
}

}  // namespace
}  // namespace chepiao::interruptible_sleep_tests
