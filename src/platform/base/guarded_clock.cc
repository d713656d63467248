#include "platform/base/guarded_clock.h"

#include <algorithm>
#include <array>
#include <utility>

#include "platform/base/enum_table.h"

namespace chepiao {
namespace {

// A smaller difference between two clocks is nobody's concern.
constexpr auto kClockTolerance = std::chrono::minutes{1};

}  // namespace

std::string_view name_of(clock_status status) {
  constexpr auto kNames =
      std::to_array<std::string_view>({"ok", "unconfirmed", "behind", "changed"});
  return enum_entry(kNames, status);
}

guarded_clock::guarded_clock(clock const& system,
                             stopwatch const& elapsed,
                             steady_wall_clock::on_jump on_jump)
    : system_{system}, stopwatch_{elapsed}, on_jump_{std::move(on_jump)} {
  believe();
}

void guarded_clock::check_against(recorded_times recorded, std::chrono::days gap_max) {
  recorded_ = {.journal_end = recorded.journal_end,
               .last_run = std::max(recorded.journal_end, recorded.last_run)};
  gap_max_ = gap_max;
  checked_at_ = stopwatch_.elapsed();
  is_believed_ = false;
  if (judge(system_.now()) == clock_status::ok) {
    believe();
  }
}

clock_status guarded_clock::judge(instant system) const {
  if (system < recorded_.journal_end - kClockTolerance) {
    return clock_status::behind;
  }
  auto const gap = system - recorded_.last_run - (stopwatch_.elapsed() - checked_at_);
  return gap_max_.count() > 0 && gap > gap_max_ ? clock_status::unconfirmed : clock_status::ok;
}

void guarded_clock::believe() const {
  auto const lock = std::lock_guard{mutex_};
  if (!is_believed_) {
    believed_.emplace(system_, stopwatch_, on_jump_);
    is_believed_ = true;
  }
}

void guarded_clock::confirm() {
  if (status() == clock_status::unconfirmed) {
    believe();
  }
}

instant guarded_clock::now() const {
  if (!is_believed_) {
    auto const system = system_.now();
    auto const status = judge(system);
    if (status == clock_status::behind) {
      return system;
    }
    if (status == clock_status::unconfirmed) {
      return recorded_.last_run + (stopwatch_.elapsed() - checked_at_);
    }
    believe();
  }
  return believed_->now();
}

std::uint64_t guarded_clock::jumps() const {
  return is_believed_ ? believed_->jumps() : 0;
}

clock_status guarded_clock::status() const {
  if (!is_believed_) {
    return judge(system_.now());
  }
  // Without a jump the two agree, and a command need not read them.
  return jumps() > 0 && std::chrono::abs(system_.now() - now()) > kClockTolerance
             ? clock_status::changed
             : clock_status::ok;
}

clock_status status_of(clock const& time) {
  auto const* const guarded = dynamic_cast<guarded_clock const*>(&time);
  return guarded != nullptr ? guarded->status() : clock_status::ok;
}

instant system_time_of(clock const& time) {
  auto const* const guarded = dynamic_cast<guarded_clock const*>(&time);
  return guarded != nullptr ? guarded->system_time() : time.now();
}

instant sign_in_time(clock const& time) {
  return status_of(time) == clock_status::unconfirmed ? system_time_of(time) : time.now();
}

}  // namespace chepiao
