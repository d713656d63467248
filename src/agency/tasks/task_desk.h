#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "agency/dispatch/command.h"
#include "agency/tasks/command_log.h"
#include "agency/tasks/page.h"
#include "agency/tasks/publication.h"
#include "agency/tasks/task_row.h"
#include "agency/tasks/told.h"
#include "platform/base/expiry.h"
#include "platform/base/ids.h"

namespace chepiao {
class cipher;
}

namespace chepiao::bureau {

class publisher;
class reading_room;
class search_index;
class writer;

struct result_size {
  std::uint64_t bytes = 0;
  std::string error;  // what the terminal said went wrong; may name people
};

// How a task was asked for: with it it can be asked for again.
struct filed_terms {
  std::string choices{};  // as of publication; empty also when they were erased
  std::string callback_url{};
  std::uint64_t credential = 0;
};

// Where tasks are published and looked at. Any thread. Functions that return what they found read
// the disk; they see all that was told to anybody before.
class task_desk {
 public:
  task_desk(writer&, publisher&, search_index&, reading_room&, cipher const&);

  // Refusals: invalid_field, insufficient_balance, idempotency_key_reused. The same request is the
  // same task until that expires.
  void publish(publication, told<published_task>);
  // Refusal: unknown_job.
  void cancel(agency::task_id, told<void>);
  // What staff decides, and why (at most 500 bytes). Refusals: unknown_job, job_running,
  // invalid_field, not_payable, insufficient_balance. `refund` is what the host returned for a
  // cancellation that is settled as done; it is credited as if a terminal had reported it.
  // `ticket_numbers` become the result of a task that is settled as done.
  using staff_word = std::variant<agency::settle_task, agency::move_task, agency::rank_task>;
  void decide(staff_word,
              std::string reason,
              told<void>,
              agency::fine_units refund = {},
              std::vector<std::string> ticket_numbers = {});

  std::optional<task_row> find(agency::task_id) const;
  std::optional<task_row> find(account_id, std::string_view request_id) const;
  page<task_row> list(task_filter const&, page_place) const;
  // For task_filter::search, from a passenger's whole name or a ticket number.
  std::int64_t search_key(std::string_view typed) const;
  bool is_search_complete() const;  // false while tasks of an older release are being indexed
  // How many are not over, by state; of these users, offices or terminals, or of all.
  std::map<agency::task_state, std::uint64_t> open(
      std::vector<account_id> const& users,
      std::vector<agency::office_no> const& or_offices = {},
      std::vector<agency::terminal_id> const& or_terminals = {}) const;
  std::vector<task_event_row> timeline(agency::task_id) const;  // oldest first, at most 1000
  std::vector<attempt_row> attempts(agency::task_id) const;     // likewise
  std::vector<task_remark> remarks(agency::task_id) const;      // likewise

  // Private: nothing when there is none, or when it was erased.
  std::optional<std::string> parameters(agency::task_id) const;
  // Nothing of a part: they are those of the whole.
  std::optional<filed_terms> terms_of(agency::task_id) const;
  std::optional<result_size> result_of(agency::task_id) const;
  // At most kInlineMax bytes of the result from `start` on; empty at its end.
  std::string result_part(agency::task_id, std::uint64_t start) const;

  // Adds the entry to the log of the task that the terminal holds under this lease, or under its
  // only one. Does not wait, and drops the entry when there is no such task or the queue is full.
  void log_host_command(agency::terminal_id, std::optional<agency::lease_id>, log_entry);
  std::vector<attempt_log> command_log(agency::task_id) const;

  // Of an account that is closed: parameters, results and callbacks of tasks that are over,
  // schedules, inbox and remarks are gone when it is told. The rest of the books names nobody.
  void erase(account_id, told<void>);
  // One batch of delete_expired_rows().
  void delete_expired(expiry_request, told<expiry_result>);

 private:
  void erase_after(agency::task_id, account_id, told<void>);

  writer& writer_;
  publisher& publisher_;
  search_index& index_;
  reading_room& room_;
  cipher const& seal_;
};

}  // namespace chepiao::bureau
