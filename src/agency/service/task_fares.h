#pragma once

#include <array>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "agency/dispatch/command.h"
#include "agency/host/host.h"
#include "agency/tasks/task_row.h"
#include "agency/tasks/terminal_talk.h"
#include "agency/tasks/told.h"
#include "platform/base/result.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::api::cloud {

// Keeps the fares of tasks equal in the two ledgers (ADR "Tasks pay their own fares"). A ticket of
// this server's host is paid from the task's hold, under a payment id made of the user and the
// task. The sales journal, not the terminal, then says what the task costs and what is refunded.
//
// Any thread that may block. Functions throw when a database cannot be read.
class task_fares {
 public:
  explicit task_fares(agency_cloud& all) : all_{all} {}

  // For host::parts::paying_task. Refusals: quote_outdated (the fare is more than is held),
  // not_payable (a terminal pays for a change without exactly one task for it).
  result<std::optional<host::task_payment>> paying_task(host::fare_request const&);

  // As terminal_desk::report, for the tasks that move fares.
  void report(bureau::task_report, bureau::told<agency::report_standing>);
  // As task_desk::decide. Refusal also: invalid_field (verdict; the task has bought its tickets).
  result<void> settle(agency::settle_task,
                      std::string reason,
                      agency::fine_units refund = {},
                      std::vector<std::string> ticket_numbers = {});

  // Whether the user may have more tickets issued, given those whose fares staff have yet to
  // charge. Refusals: fare_in_review (of this PNR), insufficient_balance.
  result<void> check_may_ticket(account_id user, agency::locator);

 private:
  struct paid_fare {
    agency::fine_units amount{};
    std::uint8_t tickets = 0;
  };

  std::unique_lock<std::mutex> lock(agency::locator);
  result<std::optional<paid_fare>> paid_by(bureau::task_row const&);
  result<std::optional<paid_fare>> stored_payment(payment_id);
  result<bool> is_paid_by_another(bureau::task_row const&);
  result<void> correct_ticketing(bureau::task_row const&, bureau::task_report&);
  result<std::optional<agency::fine_units>> surcharge_of(bureau::task_row const& change);
  result<void> correct_change(bureau::task_row const&, bureau::task_report&);
  result<void> correct_settled_ticketing(bureau::task_row const&, agency::settle_task&);
  result<void> correct_settled_change(bureau::task_row const&, agency::settle_task&);
  result<void> correct_refund(bureau::task_row const&, bureau::task_report&);
  result<void> credit_refunds_since(bureau::task_row const& ticketing);

  agency_cloud& all_;
  // By PNR. Held from the check of a lease until the payment is durable, and from the lookup of a
  // payment until the task's end is queued, so that no payment falls between the two.
  std::array<std::mutex, 64> locks_;
};

}  // namespace chepiao::api::cloud
