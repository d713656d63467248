#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string_view>

#include "platform/base/clock.h"
#include "platform/base/steady_wall_clock.h"

namespace chepiao {

// The longest pause between two runs that is believed without a confirmation, by default.
inline constexpr auto kClockGapDays = 45;

// For so many hours of running, a time that the server has not seen pass may still be wrong.
inline constexpr auto kClockProbation = std::chrono::hours{24};

// A longer gap is more likely a wrong clock than a pause.
inline constexpr auto kClockLeap = std::chrono::weeks{1};

// What a server has seen of the time. Both times advance only while it runs.
struct clock_evidence {
  instant sure{};     // has certainly come
  instant claimed{};  // the system clock's, when the probation began
  milliseconds claimed_for{};
  bool has_leapt = false;  // one gap since `sure` was longer than kClockLeap
};

enum class clock_status : std::uint8_t {
  ok,
  unconfirmed,  // the system clock is implausibly far ahead, and is not used
  behind,       // it is before the sure time, so the journal's time stands still
  changed,      // it was set while the server ran, and the server goes on by elapsed time
  doubtful,     // see is_in_doubt()
};
std::string_view name_of(clock_status);  // stable: a value in the API

// A server's clock, which believes the system clock only if it fits the stored data. Until then it
// is the earlier of the system clock and, after an implausible gap, the last recorded time plus the
// time since the start. That is never later than the true time, so nothing expires too early. From
// then on it is a steady_wall_clock.
//
// A shorter gap looks like a night's pause, so it is believed. But it is on probation: what cannot
// be undone waits for sure_time(), and a correction of the system clock is followed. Any thread.
class guarded_clock final : public clock {
 public:
  struct recorded_times {
    instant journal_end{};
    instant last_run{};  // the latest time at which the server is known to have run
    std::optional<clock_evidence> evidence{};  // without it, `last_run` is sure
  };

  // Both outlive it. It believes the system clock, unless check_against() follows.
  guarded_clock(clock const& system, stopwatch const&, steady_wall_clock::on_jump);

  // Before another thread uses the clock. With a `gap_max` of zero, any gap is sure at once.
  void check_against(recorded_times, std::chrono::days gap_max);
  // Takes the system clock's time as sure, whatever the status.
  void confirm();
  // To be called every second or so. Follows a correction, and ends a probation that has passed.
  // Returns what the next start needs.
  clock_evidence review();

  instant now() const override;
  std::uint64_t jumps() const override;
  instant system_time() const { return system_.now(); }
  clock_status status() const;
  instant sure_time() const;  // never after now()
  bool is_in_doubt() const;
  // Whether now() is right even if the journal ends later.
  bool overrules_journal() const { return is_checked_ && is_believed_; }

 private:
  clock_status judge(instant system) const;
  instant time_without_gap() const;
  void believe() const;

  clock const& system_;
  stopwatch const& stopwatch_;
  steady_wall_clock::on_jump const on_jump_;
  recorded_times recorded_;
  std::chrono::days gap_max_{};
  milliseconds checked_at_{};
  bool is_checked_ = false;

  // Of the stopwatch's zero, so that they advance with it.
  std::atomic<instant> sure_{};
  instant claimed_{};
  milliseconds claimed_at_{};
  std::atomic<bool> mutable has_leapt_ = false;

  std::mutex mutable mutex_;                           // for making believed_, and for the claim
  std::optional<steady_wall_clock> mutable believed_;  // read only while is_believed_
  std::atomic<bool> mutable is_believed_ = false;
};

// For code that is given any clock. One without a guard is `ok`, and is the system's.
clock_status status_of(clock const&);
instant system_time_of(clock const&);
instant sure_time_of(clock const&);
// True while a leap is on probation. The server sells, but scheduled work waits, and nothing ends
// that people have left to run: they could not get it back if the time is wrong.
bool is_in_doubt(clock const&);
// False without a guard: a cluster's time never goes back.
bool overrules_journal(clock const&);
// `recorded`, or the clock's time if that corrects it.
instant corrected(clock const&, instant recorded);
// The time for checking one-time codes and ID tokens. While the system clock is unconfirmed it is
// that clock's, or the person who is to confirm it could not sign in.
instant sign_in_time(clock const&);

}  // namespace chepiao
