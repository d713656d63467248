#pragma once

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"
#include "agency/dispatch/terminal.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

// What may be asked of the dispatcher. Who asks, and whether they may, was looked at before.

namespace chepiao::agency {

// Publish a task: its price is held, and a terminal is given it at once if one has room. What it is
// about (parameters, names) is kept elsewhere. Refusals: insufficient_balance,
// idempotency_key_reused, invalid_field (outside of the ranges named here; no office; for_each of
// no terminal or of more than 1,000), overloaded (too many of the user's tasks wait at an office).
struct accept_task {
  account_id user{};
  digest128 request{};      // over user and requestId: asked again, it is the same task
  digest128 fingerprint{};  // over operation and business parameters
  task_type type{};
  task_target target{};
  bool for_each = false;  // every terminal of target.terminals does it: one task each, and one that
                          // sums them up (it costs nothing and is done when all are)
  strategy choose_by{};
  // Among the user's own tasks: 1 (urgent) to 5; a minute of waiting counts as much as one step.
  std::uint8_t priority = 3;
  std::uint8_t share = 1;          // of the terminals where users compete, 1 to 100
  std::optional<locator> pnr{};    // what it is about
  fine_units fee{};                // captured when it is done
  bool is_charged_always = false;  // or, whatever comes of it, once a terminal has begun it
  fine_units fare_most{};          // what the tickets may cost; only staff can charge more
  instant deadline{};              // not begun by then it is expired; 0: it waits for ever
  std::uint8_t attempts_max = 3;
  feature_set needs{};  // of its terminal
  friend bool operator==(accept_task const&, accept_task const&) = default;
};

// Who asked for it no longer wants it. A running task goes on until its terminal hears of it; to
// one that is over nothing happens. Refusal: unknown_job.
struct cancel_task {
  task_id task{};
};

// The one who looks after terminals decides; to a task that is over nothing happens. Refusals:
// unknown_job, job_running (a terminal is at work on it, or it is not in a state named here); of
// was_done invalid_field (fare: of a task that issues no tickets) and insufficient_balance (the
// user cannot pay the part of the fare that was not held); of was_done with a fare, and of
// try_again, not_payable (the tickets of the booking were paid for with another task).
struct settle_task {  // of one that is uncertain or manual
  enum class verdict : std::uint8_t { was_done, was_not_done, try_again };
  task_id task{};
  verdict says{};
  fine_units fare{};  // what the tickets did cost, if it was done
  account_id staff{};
  std::optional<locator> pnr{};          // made or used, if it was done
  std::uint8_t tickets = 0;              // issued
  std::optional<instant> paid_before{};  // as of report_task
};
// Of one that is pending, assigned or retry_wait; its user's wish for certain terminals is passed
// over. Refusals also: not_found (no such terminal), not_allowed (it is offline or not active,
// cannot do this type, or is of an office that the user may not work for).
struct move_task {
  task_id task{};
  terminal_id to{};
  account_id staff{};
};
struct rank_task {
  task_id task{};
  std::uint8_t priority = 3;
  account_id staff{};
};

// A terminal asks for work: up to `most` of its tasks, within its slots. A simple terminal that
// asks while its slots are full gives up its oldest task instead, and gets nothing this time.
// Refusals: not_found (no such terminal), not_allowed (disabled).
struct take_tasks {
  terminal_id terminal{};
  std::uint8_t most = 1;
};

// What a terminal says of a task. Tickets of a booking are paid for once: issue_ticket is not done
// when another task has paid for them. Tickets without a fare, or with one above the hold, go to
// staff. Refusals: unknown_job, not_found (no such terminal).
struct report_task {
  enum class outcome : std::uint8_t {
    done,
    failed,     // nothing was changed at the host, and trying again makes no sense
    try_later,  // nothing was changed at the host: sold out, busy, signed off. Before issue_ticket
                // is tried again, somebody looks all the same
    not_done,   // of task_mode::verify: proven
    cannot_tell,  // of either mode
  };
  terminal_id terminal{};
  task_id task{};
  std::optional<lease_id> lease{};  // none: a late result, unless the terminal is simple
  outcome says{};
  std::optional<locator> pnr{};  // made or used
  std::uint8_t tickets = 0;      // issued
  fine_units fare{};             // what they cost
  // When the tickets of the booking were paid for with a task that is forgotten here by now.
  std::optional<instant> paid_before{};
  bool is_fare_missing = false;  // as opposed to a fare of 0
};

// A new terminal, or other terms for one. Never refused.
struct put_terminal {
  terminal_id terminal{};
  terminal_terms terms{};
};

// Money of a user. Refusals: insufficient_balance (nobody is taken below the credit limit),
// idempotency_key_reused (for another user, amount, reason or task), invalid_field (nothing, too
// much, or the wrong way: a deduction takes, a refund gives).
struct change_funds {
  enum class reason : std::uint8_t {
    recharge,
    deduction,
    refund,
    correction,
    fare_refund,
    sale,  // this and the next only through post_sale
    commission,
  };
  account_id user{};
  reason why{};
  fine_units amount{};  // less than nothing: taken away
  digest128 request{};  // asked again, it happened once
  account_id staff{};
  std::optional<task_id> task{};  // what it is about

  // A provider has taken a top-up back. The money is gone, whatever the user has left.
  bool is_reversal() const {
    return why == reason::recharge && staff == account_id{} && amount < fine_units{};
  }
  friend bool operator==(change_funds const&, change_funds const&) = default;
};
// A change of a user's funds at the expense of `change.staff`, whose own balance changes by the
// opposite amount. Refusals: as change_funds; insufficient_balance with the field "own".
struct pass_on_funds {
  change_funds change;
};

// The staff's side of it. With the same reason, so that the operator's accounts do not change.
inline change_funds opposite_of(change_funds change) {
  change.user = change.staff;
  change.amount = fine_units{} - change.amount;
  change.task.reset();
  for (auto& each : change.request) {
    each = ~each;
  }
  return change;
}

// A sale on account, or money back for one, together with its commission. Only their sum has to be
// within the credit limit. Refusals: as change_funds.
struct post_sale {
  change_funds change;
  fine_units commission{};  // less than nothing: taken back
};

// Refusals: insufficient_balance (they are further below nothing already), invalid_field.
struct set_credit {
  account_id user{};
  fine_units limit{};  // how far below nothing they may go
  account_id staff{};
  friend bool operator==(set_credit const&, set_credit const&) = default;
};

// What is due by now, some of it: to be asked again until next_due() lies ahead.
struct pass_time {};

using command = std::variant<accept_task,
                             cancel_task,
                             settle_task,
                             move_task,
                             rank_task,
                             take_tasks,
                             report_task,
                             put_terminal,
                             change_funds,
                             pass_on_funds,
                             post_sale,
                             set_credit,
                             pass_time>;

// What is told to whom it concerns.
struct accepted_task {
  task_id task{};
  bool is_repeated = false;  // the request came before
};
struct leased_task {
  task_id task{};
  lease_id lease{};
  task_mode mode{};
  instant ends_at{};  // unless the terminal is heard of
  friend bool operator==(leased_task const&, leased_task const&) = default;
};
struct taken_tasks {
  std::vector<leased_task> tasks{};
};
enum class report_standing : std::uint8_t {
  counted,
  repeated,  // the same had been said under this lease
  late,      // the lease was over: kept for whoever verifies, and a reason to do so before a write
             // is begun again
};
using reply = std::variant<std::monostate, accepted_task, taken_tasks, report_standing>;

}  // namespace chepiao::agency
