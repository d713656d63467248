#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "agency/dispatch/command.h"
#include "agency/dispatch/dispatcher.h"
#include "agency/dispatch/money.h"
#include "agency/tasks/low_marks.h"
#include "agency/tasks/page.h"
#include "agency/tasks/told.h"
#include "platform/base/ids.h"

namespace chepiao::sql {
class connection;
}

namespace chepiao::bureau {

class reading_room;
class writer;

// One transfer between two accounts.
struct entry_row {
  std::uint64_t id = 0;
  instant at{};
  account_id user{};
  agency::fund from{};
  agency::fund to{};
  agency::fine_units amount{};
  std::optional<agency::task_id> task{};
  std::optional<agency::task_type> type{};        // of the task
  std::optional<agency::terminal_id> terminal{};  // where the task ended; none for its hold
};

// A recharge, a deduction, a refund or a correction, as staff entered it.
struct funds_row {
  std::uint64_t id = 0;
  instant at{};
  account_id user{};
  agency::change_funds::reason why{};
  agency::fine_units amount{};
  account_id staff{};
  std::optional<agency::task_id> task{};
  std::string remark{};
};

// Money between a user's account and one of the operator's funds.
struct ledger_move {
  std::uint64_t id = 0;
  instant at{};
  account_id user{};
  agency::fine_units amount{};  // what it adds to the user's balance
  agency::fund other{};
  std::optional<agency::task_id> task{};
  account_id staff{};
  std::string provider{};  // of a top-up
};

// From then on, and before; either may be open.
struct time_span {
  std::optional<instant> from{};
  std::optional<instant> until{};
};

struct entry_filter {
  std::optional<agency::task_type> type{};
  std::optional<agency::terminal_id> terminal{};
};

struct funds_filter {
  std::vector<account_id> users{};  // none: all
  std::optional<agency::change_funds::reason> why{};
  std::optional<instant> from{};
  std::optional<instant> until{};
};

// A day of one account: opening + credits - debits = closing. What is held counts as the user's.
struct day_row {
  std::int32_t day = 0;  // since 1970-01-01, by the bureau's offset from UTC
  agency::fine_units opening{};
  agency::fine_units credits{};
  agency::fine_units debits{};
  agency::fine_units closing{};
};

struct low_balance_row {
  account_id user{};
  agency::fine_units cash{};
  agency::fine_units mark{};
};

enum class funded_by : std::uint8_t { the_operator, staff_balance };

// Users' prepaid money. Any thread; what returns a value reads the disk.
class money_desk {
 public:
  money_desk(writer&, reading_room&);

  // `request` of the command is made from the request id, a name that its staff gave it. The same
  // request changes nothing again, for ever. Refusals: insufficient_balance, idempotency_key_reused
  // (for another user, amount, reason or task), invalid_field (requestId, remark of more than 500
  // bytes).
  void change(agency::change_funds, std::string request_id, std::string remark, told<void>);
  // The same, paid from the balance of its `staff`: see agency::pass_on_funds.
  void pass_on(agency::change_funds, std::string request_id, std::string remark, told<void>);
  // The same, with a commission: see agency::post_sale.
  void post_sale(agency::post_sale, std::string_view request_id, std::string remark, told<void>);
  void set_credit(agency::set_credit, told<void>);
  void warn_below(std::vector<low_mark>, told<void>);

  agency::funds balance(account_id) const;
  std::map<account_id, agency::fine_units> credit_limits() const;  // those that are not 0
  std::vector<low_balance_row> low_balances() const;  // below their warning mark, lowest first
  page<entry_row> entries(account_id, page_place, time_span = {}, entry_filter = {}) const;
  std::vector<entry_row> entries_of(agency::task_id) const;
  page<funds_row> changes(funds_filter const&, page_place) const;
  // Days on which something changed, oldest first, at most 1000; of user 0: all users together.
  std::vector<day_row> days(account_id, std::int32_t first, std::int32_t last) const;
  // Oldest first, read in pages. What one user has passed on to another is left out.
  void visit_moves(instant from,
                   instant until,
                   std::function<void(ledger_move const&)> const&) const;

 private:
  void submit(agency::change_funds,
              funded_by,
              std::string const& request_id,
              std::string remark,
              told<void>);

  writer& writer_;
  reading_room& room_;
};

// The engine forgets requests after a day, the books never do. Nothing: it is a new one; else
// whether it was this very change.
std::optional<bool> is_recorded(sql::connection&, agency::change_funds const&);
// What money_desk::change does on the writer's thread, with the request already set.
result<void> change_funds_once(writer&,
                               agency::change_funds const&,
                               std::string remark,
                               funded_by = funded_by::the_operator);

}  // namespace chepiao::bureau
