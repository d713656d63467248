#include "platform/runtime/bell_thread.h"

#include <atomic>

#include <gtest/gtest.h>

#include "platform/base/failure.h"

namespace chepiao {
namespace {

void wait_for(std::atomic<int> const& count, int least) {
  for (auto now = count.load(); now < least; now = count.load()) {
    count.wait(now);
  }
}

TEST(bell_thread, works_when_somebody_rings) {
  auto done = std::atomic<int>{0};
  auto thread = bell_thread{"test", {.sleep_max = milliseconds{1'000'000}}};
  thread.ring();  // before it starts: it works then anyhow
  thread.start([&] {
    ++done;
    done.notify_all();
    return milliseconds::max();
  });
  wait_for(done, 1);
  thread.ring();
  wait_for(done, 2);
  thread.stop();
  auto const all = done.load();
  thread.ring();
  thread.stop();
  EXPECT_EQ(done, all);
}

TEST(bell_thread, survives_a_storage_failure) {
  auto done = std::atomic<int>{0};
  auto thread = bell_thread{"test"};
  thread.start([&]() -> milliseconds {
    ++done;
    done.notify_all();
    throw storage_failure{failure_cause::store_error, "the table is locked"};
  });
  wait_for(done, 1);
  thread.ring();
  wait_for(done, 2);
}

TEST(bell_thread, works_again_when_it_is_due) {
  auto done = std::atomic<int>{0};
  auto thread = bell_thread{"test"};
  thread.start([&] {
    ++done;
    done.notify_all();
    return milliseconds{1};
  });
  wait_for(done, 3);
}

TEST(bell_thread, need_never_start) {
  auto thread = bell_thread{"test"};
  thread.ring();
}

}  // namespace
}  // namespace chepiao
