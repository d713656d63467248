#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"
#include "agency/dispatch/terminal.h"
#include "platform/base/instant.h"

namespace chepiao::agency {

// Of two terminals the one with the lesser is chosen: a score, when it was last given something,
// and its id.
using preference = std::tuple<std::uint64_t, std::uint64_t, terminal_id>;

// Changes are timed together with ticketing, because snapshots have a fixed number of timings.
constexpr std::size_t pace_index(task_type type) {
  return std::to_underlying(type == task_type::change_ticket ? task_type::issue_ticket : type);
}

struct terminal_row {
  terminal_id id{};
  terminal_terms terms;
  bool is_online = false;
  std::vector<task_id> queued;  // in order of id, as below
  std::vector<task_id> running;
  std::uint64_t given = 0;  // when it was last given something: a count, not a time
  std::uint64_t done = 0;
  std::uint64_t failed = 0;
  std::uint32_t failing = 0;  // how much of late, of 1,024
  // Milliseconds that a task takes of late, by pace_index(); 0: unknown.
  std::array<std::uint32_t, std::to_underlying(task_type::authorize_pnr) + 1> pace{};
  instant heard_at{};  // not saved; in the future while a simple terminal is at work
  // Where it stands in the rotas of its office.
  std::optional<preference> in_turns{};
  std::optional<preference> in_loads{};
  std::optional<preference> in_free{};
  std::multiset<account_id> const* office_assignees = nullptr;  // set by terminal_table::put

  bool is_serving() const { return is_online && terms.mode == terminal_mode::active; }
  // Nothing queues behind the work of a simple terminal, which may not poll for minutes.
  bool has_room() const {
    return is_serving() && queued.size() < terms.queue_max &&
           (!terms.is_simple || load() < terms.slots);
  }
  // Would begin another task at once.
  bool is_free() const { return has_room() && load() < terms.slots; }
  bool can_do(task_type type) const {
    return with_implied_types(terms.types)[std::to_underlying(type)];
  }
  bool serves(account_id user) const {
    return terms.assigned.serves(user, office_assignees->contains(user));
  }
  std::size_t load() const { return queued.size() + running.size(); }

  // A task under a lease has ended there.
  void note_success(task_type, milliseconds took);
  void note_failure();
};

// Terminals in the order in which they are chosen.
using rota = std::map<preference, terminal_row const*>;

// All terminals, and which are where.
class terminal_table {
 public:
  terminal_row* find(terminal_id id) {
    return const_cast<terminal_row*>(std::as_const(*this).find(id));
  }
  terminal_row const* find(terminal_id) const;
  terminal_row& put(terminal_id, terminal_terms const&);
  // To be called after every change of what a terminal has, was given, or may be given.
  void recount(terminal_row&);

  struct office_row {
    std::vector<terminal_row*> terminals;  // in order of id
    rota turns;  // of those with room, who was given something longest ago first
    rota loads;  // of the same, who has the fewest tasks first
    rota free;   // of those that would begin at once, as in turns
    std::multiset<account_id> assignees;  // once for each assignment
  };
  office_row const& at(office_no) const;
  std::map<terminal_id, terminal_row> const& all() const { return rows_; }

 private:
  std::map<terminal_id, terminal_row> rows_;
  std::map<office_no, office_row> offices_;
};

}  // namespace chepiao::agency
