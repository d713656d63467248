#include "platform/journal/durable_write.h"

#include <gtest/gtest.h>

namespace chepiao::journal {
namespace {

TEST(write_durably, retries_on_a_full_disk_while_the_caller_waits) {
  for (auto const waits : {true, false}) {
    auto attempts = 0;
    auto const write = [&] {
      if (++attempts < 3) {
        throw storage_full{"full"};
      }
    };
    auto const on_failure = [](char const* why) { ADD_FAILURE() << why; };
    EXPECT_EQ(write_durably(write, [&] { return waits; }, on_failure), waits);
    EXPECT_EQ(attempts, waits ? 3 : 1);
  }
}

TEST(write_durably, never_retries_a_failed_flush) {
  auto attempts = 0;
  auto reported = std::string{};
  auto const write = [&] {
    if (++attempts == 1) {
      throw append_failed{"fsync"};
    }
  };
  EXPECT_FALSE(write_durably(write, [] { return true; }, [&](char const* why) { reported = why; }));
  EXPECT_EQ(attempts, 1);
  EXPECT_EQ(reported, "fsync");
}

TEST(exit_after_failed_write, ends_the_process_with_code_70) {
  EXPECT_EXIT(exit_after_failed_write("the journal", "fsync"), ::testing::ExitedWithCode(70),
              "the journal can no longer be trusted: fsync");
}

}  // namespace
}  // namespace chepiao::journal
