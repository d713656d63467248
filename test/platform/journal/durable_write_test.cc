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
    EXPECT_EQ(write_durably(write, [&](refusal_id) { return waits; }, on_failure), waits);
    EXPECT_EQ(attempts, waits ? 3 : 1);
  }
}

TEST(write_durably, does_not_call_a_lock_a_full_disk) {
  auto code = refusal_code::internal;
  auto const wait = [&](refusal_id why) {
    code = why;
    return false;
  };
  EXPECT_FALSE(write_durably([] { throw storage_locked{"locked"}; }, wait,
                             [](char const* why) { ADD_FAILURE() << why; }));
  EXPECT_EQ(code, refusal_code::storage_failed);
}

TEST(write_durably, never_retries_a_failed_flush) {
  auto attempts = 0;
  auto reported = std::string{};
  auto const write = [&] {
    if (++attempts == 1) {
      throw append_failed{"fsync"};
    }
  };
  EXPECT_FALSE(write_durably(
      write, [](refusal_id) { return true; }, [&](char const* why) { reported = why; }));
  EXPECT_EQ(attempts, 1);
  EXPECT_EQ(reported, "fsync");
}

TEST(exit_after_failed_write, ends_the_process_with_code_70) {
  EXPECT_EXIT(exit_after_failed_write("the journal", "fsync"), ::testing::ExitedWithCode(70),
              "the journal can no longer be trusted: fsync");
}

}  // namespace
}  // namespace chepiao::journal
