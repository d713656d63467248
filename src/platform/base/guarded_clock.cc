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
      std::to_array<std::string_view>({"ok", "unconfirmed", "behind", "changed", "doubtful"});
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
  is_checked_ = true;
  auto const sure = recorded_.last_run;
  auto const known = recorded.evidence.value_or(clock_evidence{sure, sure, {}});
  sure_ = known.sure - checked_at_;
  claimed_ = known.claimed - checked_at_;
  claimed_at_ = checked_at_ - known.claimed_for;
  has_leapt_ = known.has_leapt;
  is_believed_ = false;
  if (judge(system_.now()) == clock_status::ok) {
    believe();
  }
}

clock_status guarded_clock::judge(instant system) const {
  auto const sure = sure_.load() + checked_at_;
  if (system < std::min(recorded_.journal_end, sure) - kClockTolerance) {
    return clock_status::behind;
  }
  return gap_max_.count() > 0 && system - time_without_gap() > gap_max_ ? clock_status::unconfirmed
                                                                        : clock_status::ok;
}

instant guarded_clock::time_without_gap() const {
  return recorded_.last_run + (stopwatch_.elapsed() - checked_at_);
}

void guarded_clock::believe() const {
  auto const lock = std::lock_guard{mutex_};
  if (!is_believed_) {
    if (is_checked_ && system_.now() - time_without_gap() > kClockLeap) has_leapt_ = true;
    believed_.emplace(system_, stopwatch_, on_jump_);
    is_believed_ = true;
  }
}

void guarded_clock::confirm() {
  believe();
  auto const lock = std::lock_guard{mutex_};
  believed_->follow();
  claimed_at_ = stopwatch_.elapsed();
  sure_ = claimed_ = system_.now() - claimed_at_;
}

clock_evidence guarded_clock::review() {
  auto const before = now();  // which notices a jump
  auto const state = status();
  auto const elapsed = stopwatch_.elapsed();
  auto const sure = sure_.load() + elapsed;
  auto const system = system_.now();
  auto const is_plausible = system >= sure - kClockTolerance && system - before <= gap_max_;
  auto const is_on_probation = before - sure_time() > kClockTolerance;
  // As when a time service sets the clock soon after the machine has started.
  if (state == clock_status::changed && is_on_probation && is_plausible) {
    if (system - before > kClockLeap) has_leapt_ = true;
    believed_->follow();
  }

  auto const was_believed = is_believed_.load();
  auto const offset = now() - elapsed;
  auto const lock = std::lock_guard{mutex_};
  auto const is_refuted = offset < claimed_ - kClockTolerance;
  if (gap_max_.count() == 0) {
    sure_ = claimed_ = std::max(sure_.load(), offset);
  } else if (!is_refuted && elapsed - claimed_at_ >= kClockProbation) {
    sure_ = claimed_;
  }
  auto const is_settled = claimed_ - sure_.load() <= kClockTolerance;
  if (is_refuted || elapsed - claimed_at_ >= kClockProbation ||
      (is_settled && offset - claimed_ > kClockTolerance)) {
    claimed_ = std::max(sure_.load(), offset);
    claimed_at_ = elapsed;
  }
  if (offset - sure_.load() <= kClockLeap && was_believed) has_leapt_ = false;
  return {sure_.load() + elapsed, claimed_ + elapsed, elapsed - claimed_at_, has_leapt_};
}

bool guarded_clock::is_in_doubt() const {
  return has_leapt_ && now() - sure_time() > kClockLeap;
}

instant guarded_clock::sure_time() const {
  if (gap_max_.count() == 0) return now();
  return std::min(now(), sure_.load() + stopwatch_.elapsed());
}

instant guarded_clock::now() const {
  if (!is_believed_) {
    auto const system = system_.now();
    auto const status = judge(system);
    if (status == clock_status::behind) {
      return system;
    }
    if (status == clock_status::unconfirmed) {
      return time_without_gap();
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
  if (jumps() > 0 && std::chrono::abs(system_.now() - now()) > kClockTolerance) {
    return clock_status::changed;
  }
  return is_in_doubt() ? clock_status::doubtful : clock_status::ok;
}

clock_status status_of(clock const& time) {
  auto const* const guarded = dynamic_cast<guarded_clock const*>(&time);
  return guarded != nullptr ? guarded->status() : clock_status::ok;
}

instant system_time_of(clock const& time) {
  auto const* const guarded = dynamic_cast<guarded_clock const*>(&time);
  return guarded != nullptr ? guarded->system_time() : time.now();
}

instant sure_time_of(clock const& time) {
  auto const* const guarded = dynamic_cast<guarded_clock const*>(&time);
  return guarded != nullptr ? guarded->sure_time() : time.now();
}

bool is_in_doubt(clock const& time) {
  auto const* const guarded = dynamic_cast<guarded_clock const*>(&time);
  return guarded != nullptr && guarded->is_in_doubt();
}

bool overrules_journal(clock const& time) {
  auto const* const guarded = dynamic_cast<guarded_clock const*>(&time);
  return guarded != nullptr && guarded->overrules_journal();
}

instant corrected(clock const& time, instant recorded) {
  auto const now = time.now();
  return overrules_journal(time) && recorded - now > kClockTolerance ? now : recorded;
}

instant sign_in_time(clock const& time) {
  return status_of(time) == clock_status::unconfirmed ? system_time_of(time) : time.now();
}

}  // namespace chepiao
