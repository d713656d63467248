#pragma once

#include <cstdint>
#include <utility>

#include "agency/dispatch/event.h"
#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"
#include "platform/base/instant.h"

namespace chepiao::agency {

// Where a task is to be found. The state says what users see, this says what happens next.
enum class whereabouts : std::uint8_t {
  nowhere,  // over, manual, or one that sums up others
  in_line,  // at its offices, for any terminal that may do it
  resting,  // not before `due`
  queued,   // at its terminal, which has to take it before `due`
  leased,   // its terminal is at work, until `due`
};

struct task_row {
  task_accepted what;
  task_state state{};
  whereabouts where{};
  task_mode mode{};  // of what its terminal is to do, does or did
  bool is_to_be_cancelled = false;
  terminal_id terminal{};         // that has it or had it last
  terminal_id shunned{};          // gave it back or lost it: others come first
  office_no office;               // of the terminal that took it last: there it is verified
  lease_id lease{};               // the latest
  seconds lease_lasts{};          // it ends when its terminal is silent for so long
  terminal_id simple_terminal{};  // holder of the latest lease, if that was a simple terminal
  instant accepted_at{};
  instant since{};  // in this state
  instant taken_at{};
  instant due{};              // see whereabouts
  std::uint8_t attempts = 0;  // begun, 255 for more
  std::uint8_t spent = 0;     // of attempts_max: those that are known to have done nothing
  std::uint8_t losses = 0;    // nobody knew what became of it
  std::uint8_t checks = 0;    // in vain, one after the other
  fine_units held{};          // nothing once it is over
  fine_units captured{};
  std::uint16_t parts_left = 0;
  std::uint16_t parts_not_done = 0;

  // The lease that ended with a report, so that the report can come again.
  struct {
    lease_id lease{};
    bool said_done = false;
  } closed;
  struct {
    std::uint8_t count = 0;
    terminal_id terminal{};
    lease_id lease{};
    report_task::outcome says{};
  } late;  // results, and the latest of them

  task_id id() const { return what.task; }
  accept_task const& wish() const { return what.wish; }
  bool was_taken_by_simple() const { return simple_terminal != terminal_id{}; }
  bool sums_up() const { return what.parts > 0; }
  // No terminal has begun it, or what was begun came to nothing.
  bool is_yet_to_begin() const {
    return !sums_up() && (state == task_state::pending || state == task_state::assigned ||
                          state == task_state::retry_wait);
  }
  bool can_expire() const { return wish().deadline != instant{} && is_yet_to_begin(); }
  // When it ends so.
  bool owes_fee(task_state end) const {
    return end == task_state::done || (wish().is_charged_always && attempts > 0);
  }
  // What a terminal that gets it now has to do.
  task_mode next_mode() const {
    return state == task_state::uncertain ? task_mode::verify : task_mode::execute;
  }
};

}  // namespace chepiao::agency
