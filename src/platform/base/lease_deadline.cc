#include "platform/base/lease_deadline.h"

#include <atomic>
#include <cstdint>
#include <cstdlib>
#include <ctime>

#include <spdlog/spdlog.h>

namespace chepiao {
namespace {

constexpr auto kLeaseLostExitCode = 70;

std::atomic<std::int64_t> lease_deadline_ns{0};  // 0: none

}  // namespace

std::chrono::nanoseconds boot_time() {
  auto now = timespec{};
  clock_gettime(CLOCK_BOOTTIME, &now);
  return std::chrono::seconds{now.tv_sec} + std::chrono::nanoseconds{now.tv_nsec};
}

void set_lease_deadline(std::chrono::nanoseconds until) {
  lease_deadline_ns.store(until.count());
}

void clear_lease_deadline() {
  lease_deadline_ns.store(0);
}

void require_lease() {
  auto const deadline = lease_deadline_ns.load(std::memory_order_acquire);
  if (deadline != 0 && boot_time().count() >= deadline) {
    spdlog::critical("the leader's lease ran out; exiting so that another node can lead");
    std::_Exit(kLeaseLostExitCode);
  }
}

}  // namespace chepiao
