#include "agency/dispatch/aftermath.h"

#include <algorithm>
#include <array>

#include "agency/dispatch/limits.h"
#include "agency/dispatch/placement.h"

namespace chepiao::agency {
namespace {

// How long to wait after the first time, the second ...
seconds pause_after(std::uint8_t times) {
  constexpr auto kPauses = std::array{1, 3, 10, 30};
  return seconds{kPauses[std::min<std::size_t>(times, kPauses.size() - 1)]};
}

task_ended with_state(task_row const& row, task_state state) {
  return {.task = row.id(), .state = state, .terminal = row.terminal};
}

// A check came to nothing. Somebody else looks later, and in the end a person.
void check_again(
    book const& b, task_row const& row, task_released::reason why, instant now, events& out) {
  auto const is_last = row.checks + 1 >= b.rules.verify_max;
  out.push_back(task_released{
      .task = row.id(),
      .why = why,
      .now = is_last ? task_state::manual : task_state::uncertain,
      .retry_at = is_last ? instant{} : now + pause_after(row.checks),
  });
}

}  // namespace

void end_part(task_row const& row, task_ended e, events& out) {
  e.user = row.wish().user;
  e.fee = row.owes_fee(e.state) ? row.wish().fee : fine_units{};
  out.push_back(std::move(e));
}

void end_whole(task_row const& whole, std::size_t not_done, events& out) {
  auto const failed = whole.parts_not_done + not_done > 0;
  auto const state = !failed                    ? task_state::done
                     : whole.is_to_be_cancelled ? task_state::cancelled
                                                : task_state::failed;
  end_part(whole, with_state(whole, state), out);
}

void end_task(book const& b, task_row const& row, task_ended e, events& out) {
  auto const is_done = e.state == task_state::done;
  end_part(row, std::move(e), out);
  if (row.what.part_of) {
    auto const& whole = *b.tasks.find(*row.what.part_of);
    if (whole.parts_left == 1) {
      end_whole(whole, is_done ? 0 : 1, out);
    }
  }
}

void give_on(book const& b, task_row const& row, task_released e, events& out) {
  // As it will be when that has happened.
  auto next = errand_of(row);
  next.mode = e.now == task_state::uncertain ? task_mode::verify : task_mode::execute;
  using enum task_released::reason;
  if (e.why == asked_again_by_staff) {
    next.shunned = {};
  } else if (e.why == not_taken || e.why == lease_ended || e.why == cannot_tell) {
    next.shunned = row.terminal;
  }
  out.push_back(e);
  if (auto const there = place(b, row.id(), next)) {
    out.push_back(*there);
  }
}

void nothing_was_done(
    book const& b, task_row const& row, task_released::reason why, instant now, events& out) {
  using enum task_released::reason;
  if (row.is_to_be_cancelled) {
    end_task(b, row, with_state(row, task_state::cancelled), out);
    return;
  }
  // Nobody pays twice because a terminal was mistaken.
  if (why == not_now && holds_fare(row.wish().type)) {
    out.push_back(task_released{.task = row.id(),
                                .why = why,
                                .now = task_state::uncertain,
                                .retry_at = now + pause_after(row.spent)});
    return;
  }
  if (row.spent + 1 >= row.wish().attempts_max) {
    end_task(b, row, with_state(row, task_state::failed), out);
  } else if (row.losses > kLossesMax) {
    out.push_back(task_released{.task = row.id(), .why = why, .now = task_state::manual});
  } else if (why == not_now) {
    out.push_back(task_released{.task = row.id(),
                                .why = why,
                                .now = task_state::retry_wait,
                                .retry_at = now + pause_after(row.spent)});
  } else {
    give_on(b, row, {.task = row.id(), .why = why, .now = task_state::pending}, out);
  }
}

void nobody_knows(
    book const& b, task_row const& row, task_released::reason why, instant now, events& out) {
  if (row.mode == task_mode::verify) {
    check_again(b, row, why, now, out);
  } else if (!is_read(row.wish().type) && row.was_taken_by_simple()) {
    // It may still be at work, and cannot be told to stop: what another terminal sees proves
    // nothing.
    out.push_back(task_released{.task = row.id(), .why = why, .now = task_state::manual});
  } else if (!is_read(row.wish().type)) {
    out.push_back(task_released{.task = row.id(),
                                .why = why,
                                .now = task_state::uncertain,
                                .retry_at = now + b.rules.calm});
  } else if (row.is_to_be_cancelled) {
    end_task(b, row, with_state(row, task_state::cancelled), out);
  } else if (row.losses >= kLossesMax) {
    out.push_back(task_released{.task = row.id(), .why = why, .now = task_state::manual});
  } else {
    give_on(b, row, {.task = row.id(), .why = why, .now = task_state::pending}, out);
  }
}

}  // namespace chepiao::agency
