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
std::atomic<std::uint64_t> ended_pause_count{0};
std::atomic<bool> may_pause{false};

bool has_lease_deadline_passed() {
  auto const deadline = lease_deadline_ns.load(std::memory_order_acquire);
  return deadline != 0 && boot_time().count() >= deadline;
}

}  // namespace

std::chrono::nanoseconds boot_time() {
  auto now = timespec{};
  clock_gettime(CLOCK_BOOTTIME, &now);
  return std::chrono::seconds{now.tv_sec} + std::chrono::nanoseconds{now.tv_nsec};
}

void set_lease_deadline(std::chrono::nanoseconds until) {
  if (has_lease_deadline_passed()) {
    ++ended_pause_count;
  }
  lease_deadline_ns.store(until.count());
}

void expire_lease_deadline() {
  lease_deadline_ns.store(1);
}

void clear_lease_deadline() {
  lease_deadline_ns.store(0);
}

std::chrono::nanoseconds lease_deadline() {
  return std::chrono::nanoseconds{lease_deadline_ns.load()};
}

void allow_pauses(bool is_allowed) {
  may_pause = is_allowed;
}

bool are_pauses_allowed() {
  return may_pause;
}

bool is_paused() {
  if (!has_lease_deadline_passed()) {
    return false;
  }
  if (!may_pause) {
    spdlog::critical("the leader's lease ran out while it was starting or stopping; exiting");
    std::_Exit(kLeaseLostExitCode);
  }
  return true;
}

std::uint64_t pauses_ended() {
  return ended_pause_count;
}

}  // namespace chepiao
