#include "agency/dispatch/aftermath.h"
#include "agency/dispatch/decide.h"
#include "agency/dispatch/limits.h"
#include "agency/dispatch/placement.h"
#include "sales/command/refusals.h"

namespace chepiao::agency {
namespace {

// What a person decided about a task that is over already changes nothing.
result<task_row const*> still_open(book const& b, task_id id) {
  auto const* const row = b.tasks.find(id);
  if (row == nullptr) {
    return refuse(refusal_code::unknown_job);
  }
  return is_over(row->state) ? nullptr : row;
}

// With another task.
bool is_paid_for(book const& b, task_row const& row, settle_task const& asked) {
  return b.ticketed.paid_at(row) || asked.paid_before;
}

// What tickets did cost is taken once for a booking.
result<task_ended> done_as(book const& b, task_row const& row, settle_task const& asked) {
  auto const may_exceed_hold = holds_fare(row.wish().type) && asked.staff != account_id{};
  if (asked.fare < fine_units{} ||
      asked.fare > (may_exceed_hold ? kAmountMax : row.wish().fare_most)) {
    return refuse(refusal_code::invalid_field, "fare");
  }
  if (asked.fare > fine_units{} && is_paid_for(b, row, asked)) {
    return refuse(refusal_code::not_payable, "fare");
  }
  auto const own = b.money.of(row.wish().user);
  if (asked.fare - row.wish().fare_most > own.cash + own.credit) {
    return refuse(refusal_code::insufficient_balance, "fare");
  }
  return task_ended{.task = row.id(),
                    .state = task_state::done,
                    .terminal = row.terminal,
                    .pnr = asked.pnr,
                    .tickets = asked.tickets,
                    .fare = asked.fare,
                    .staff = asked.staff};
}

}  // namespace

result<decision> decide(book const& b, settle_task const& asked, instant) {
  auto const* const row = TRY(still_open(b, asked.task));
  auto out = decision{};
  if (row == nullptr) {
    return out;
  }
  auto const is_open_question =
      row->state == task_state::uncertain || row->state == task_state::manual;
  if (!is_open_question || row->where == whereabouts::leased) {
    return refuse(refusal_code::job_running);
  }
  using enum settle_task::verdict;
  if (asked.says == was_done) {
    end_task(b, *row, TRY(done_as(b, *row, asked)), out.happened);
  } else if (asked.says == was_not_done || row->is_to_be_cancelled) {
    auto const state = row->is_to_be_cancelled ? task_state::cancelled : task_state::failed;
    end_task(b, *row,
             {.task = row->id(), .state = state, .terminal = row->terminal, .staff = asked.staff},
             out.happened);
  } else if (is_paid_for(b, *row, asked)) {
    return refuse(refusal_code::not_payable, "task");  // they are there: nobody buys them again
  } else {
    give_on(b, *row,
            {.task = row->id(),
             .why = task_released::reason::asked_again_by_staff,
             .now = task_state::pending},
            out.happened);
  }
  return out;
}

result<decision> decide(book const& b, move_task const& asked, instant) {
  auto const* const row = TRY(still_open(b, asked.task));
  auto out = decision{};
  if (row == nullptr) {
    return out;
  }
  if (!row->is_yet_to_begin()) {
    return refuse(refusal_code::job_running);
  }
  auto const* const terminal = b.terminals.find(asked.to);
  if (terminal == nullptr) {
    return refuse(refusal_code::not_found);
  }
  if (!terminal->is_serving() || !may_do(*terminal, errand_of(*row))) {
    return refuse(refusal_code::not_allowed);
  }
  if (row->where == whereabouts::queued) {
    if (row->terminal == asked.to) {
      return out;
    }
    out.happened.emplace_back(task_released{
        .task = row->id(), .why = task_released::reason::moved, .now = task_state::pending});
  }
  out.happened.emplace_back(task_assigned{
      .task = row->id(), .terminal = asked.to, .candidates = 1, .staff = asked.staff});
  return out;
}

result<decision> decide(book const& b, rank_task const& asked, instant) {
  auto const* const row = TRY(still_open(b, asked.task));
  if (asked.priority < 1 || asked.priority > 5) {
    return refuse(refusal_code::invalid_field, "priority");
  }
  auto out = decision{};
  auto const rank = [&](task_row const* each) {
    if (each != nullptr && !is_over(each->state) && each->wish().priority != asked.priority) {
      out.happened.emplace_back(task_ranked{each->id(), asked.priority, asked.staff});
    }
  };
  rank(row);
  for (auto i = std::uint64_t{1}; row != nullptr && i <= row->what.parts; ++i) {
    rank(b.tasks.find(task_id{std::to_underlying(row->id()) + i}));
  }
  return out;
}

}  // namespace chepiao::agency
