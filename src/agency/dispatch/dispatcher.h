#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "agency/dispatch/command.h"
#include "agency/dispatch/event.h"
#include "agency/dispatch/money.h"
#include "platform/base/bytes.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"

namespace chepiao::agency {

// Times that hold for everybody.
struct dispatch_rules {
  seconds taken_within{15};    // an assigned task goes to another terminal after that
  seconds lease{30};           // without a word of the terminal
  seconds work_max{300};       // a lease ends then, whatever the terminal says
  seconds silent_after{15};    // a terminal that does not ask is offline
  seconds remembered{86'400};  // tasks that are over; longer than requests may be asked again
  std::size_t remembered_max = 2'000'000;  // of them, about a gigabyte; then the oldest go
  std::uint8_t verify_max = 3;             // then a person has to look
  // What a terminal sent at the last moment may still arrive at the host: nobody looks earlier than
  // this after the end of a lease.
  seconds calm{5};
  seconds simple_timeout{600};  // for a simple terminal to report a task
};

struct book;  // the state, book.h

struct funds {
  fine_units cash{};
  fine_units held{};    // for tasks that are not over
  fine_units credit{};  // cash may be as much below nothing
};

struct task_view {
  task_accepted what;
  task_state state{};
  terminal_id terminal{};           // that has it or had it last; 0: none so far
  std::optional<lease_id> lease{};  // while it runs
  std::uint8_t attempts = 0;
  bool is_to_be_cancelled = false;
  instant since{};  // in this state
  // If the latest lease, running or not, is a simple terminal's: whose and which. Otherwise 0.
  terminal_id simple_terminal{};
  lease_id simple_lease{};
};

// What a terminal would find if it asked now.
struct terminal_glance {
  terminal_mode mode{};
  bool is_online = false;
  bool has_free_slot = false;
  bool has_work = false;       // that waits for it
  bool would_abandon = false;  // a task, by polling: see take_tasks
};

struct terminal_view {
  terminal_terms terms{};
  bool is_online = false;
  std::vector<task_id> waiting{};  // in the order in which it would take them
  std::vector<task_id> running{};
  std::uint64_t done = 0;
  std::uint64_t failed = 0;
};

// Gives each task to one terminal, sees it to its end and keeps the money of it: the whole state of
// the agency book. Pure: time comes in the arguments, nothing is decided by chance. decide() says
// what would happen; only apply() changes anything. One thread.
class dispatcher {
 public:
  explicit dispatcher(dispatch_rules = {});
  ~dispatcher();
  dispatcher(dispatcher&&) noexcept;
  dispatcher& operator=(dispatcher&&) noexcept;

  struct decision {
    std::vector<event> happened;  // none: nothing to write down
    reply answer;
  };
  result<decision> decide(command const&, instant now) const;
  // `at` is the time at which it was decided. An event that does not fit the state is a bug or
  // corruption: CHECK.
  void apply(event const&, instant at);

  // A terminal gave a sign of life: it stays online and its leases go on, unless they have ended.
  // Not an event: after a restart all terminals and leases have their full time again (see resume).
  void heard_from(terminal_id, instant now);
  // The same, but only these leases go on. Better where a terminal can say it: a reply with a task
  // that was lost on the way is noticed after one lease, not after work_max.
  void heard_from(terminal_id, std::span<lease_id const> at_work, instant now);
  // After load() and the last apply() of a recovery.
  void resume(instant now);

  // From now on. Not an event, for what was decided stands in the events. A lease keeps the length
  // that it was given with: its terminal counts on it.
  void set_rules(dispatch_rules const&, instant now);

  std::optional<instant> next_due() const;  // of pass_time

  std::optional<task_view> find(task_id) const;  // nothing also for what is forgotten
  std::optional<terminal_view> find(terminal_id) const;
  std::optional<terminal_glance> glance_at(terminal_id) const;  // cheaper
  std::vector<terminal_id> terminals() const;                   // in order
  // Whether an unfinished task is at this terminal, was left in doubt by it, or can go to no other.
  // Scans all tasks.
  bool has_unfinished_tasks(terminal_id) const;
  // Whether an unfinished task may be given to this office. Scans all tasks.
  bool has_open_tasks(office_no) const;
  // Asked for in which tasks are to be stopped at this terminal.
  std::vector<task_id> to_be_cancelled_at(terminal_id) const;
  // Its leases, and when they end if nothing is heard of it any more.
  std::vector<leased_task> leases_of(terminal_id) const;
  funds funds_of(account_id) const;
  fine_units balance_of(fund) const;  // of all users, or of the operator; all six sum to nothing
  struct figures {
    std::size_t pending = 0;
    std::size_t assigned = 0;
    std::size_t running = 0;
    std::size_t uncertain = 0;
    std::size_t manual = 0;
    std::size_t remembered = 0;  // all tasks in memory
    std::size_t online = 0;      // terminals
  };
  figures count() const;

  // The whole state as bytes, the same for the same history (but for signs of life), and back.
  // load() throws corrupt_bytes.
  void save(byte_writer&) const;
  void load(byte_reader&);

  // What is wrong with the state, in words; nothing if all is well. Asked between commands, by
  // tests and simulations: it looks at everything. What it knows is listed in flaw.cc.
  std::optional<std::string> flaw() const;

 private:
  std::unique_ptr<book> book_;
};

}  // namespace chepiao::agency
