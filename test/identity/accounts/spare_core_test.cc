#include "identity/accounts/spare_core.h"

#include <future>
#include <thread>

#include <gtest/gtest.h>

#include "identity/accounts/password_hasher.h"
#include "platform/base/rng.h"

namespace chepiao {
namespace {

using namespace std::chrono_literals;

TEST(spare_core, runs_one_thing_after_the_other) {
  auto spare = spare_core{};
  auto done = 0;
  for (auto n = 0; n < 3; ++n) {
    EXPECT_TRUE(spare.run([&] { ++done; }, 1h));
  }
  EXPECT_EQ(done, 3);
}

TEST(spare_core, is_not_waited_for_when_others_want_all_cores) {
  auto spare = spare_core{};
  auto core_is_free = std::promise<void>{};
  auto ended = false;
  EXPECT_FALSE(spare.run(
      [&, wait = core_is_free.get_future()] {
        wait.wait();
        ended = true;
      },
      1ms));
  EXPECT_FALSE(spare.run([] { FAIL() << "begun beside another"; }, 1h));
  core_is_free.set_value();
  while (!spare.run([&] { EXPECT_TRUE(ended); }, 1h)) {  // until that one is over
    std::this_thread::yield();
  }
}

TEST(spare_core, hashes_costly_passwords) {
  auto random = system_rng{};
  auto const hasher = password_hasher{secret_key{}, {.memory_kib = 2048, .passes = 1}, random};
  auto const stored = hasher.hash("correct horse battery staple");
  EXPECT_TRUE(hasher.matches("correct horse battery staple", stored));
  EXPECT_FALSE(hasher.matches("correct horse battery stable", stored));
}

}  // namespace
}  // namespace chepiao
