#pragma once

#include <bitset>
#include <cstdint>
#include <utility>
#include <vector>

#include "agency/dispatch/ids.h"
#include "platform/base/enum_table.h"

namespace chepiao::agency {

// What a terminal can be asked to do at its host.
enum class task_type : std::uint8_t {
  query_av,
  book_pnr,
  extract_pnr,
  cancel_passenger,
  cancel_pnr,
  issue_ticket,
  extract_ticket_no,
  authorize_pnr,
  change_ticket,
};
constexpr auto kTaskTypes = int{kEnumCount<task_type>};

// The types that a stored choice of types allows. Whoever may issue tickets may change them, so
// that a choice from before there were changes allows them too.
inline std::bitset<kTaskTypes> with_implied_types(std::bitset<kTaskTypes> chosen) {
  if (chosen[std::to_underlying(task_type::issue_ticket)]) {
    chosen.set(std::to_underlying(task_type::change_ticket));
  }
  return chosen;
}

// Whether a task holds money for a fare besides its fee.
constexpr bool holds_fare(task_type type) {
  return type == task_type::issue_ticket || type == task_type::change_ticket;
}

// An addition to the terminal protocol. A task that needs one goes only to terminals that have
// declared it: any other would ignore parameters, or not know the type.
enum class terminal_feature : std::uint8_t {
  booking_options,  // the fare product, promo code, passenger types and extras of a rail booking
  change_ticket,
  refund_pnr,  // `refund` in a rail cancel_pnr
};
using feature_set = std::bitset<kEnumCount<terminal_feature>>;

inline feature_set feature_set_of(terminal_feature one) {
  return feature_set{}.set(std::to_underlying(one));
}

// What may be done again when nobody knows whether it was done: reads at once, anything else only
// after somebody looked (task_mode::verify).
constexpr bool is_read(task_type type) {
  return type == task_type::query_av || type == task_type::extract_pnr ||
         type == task_type::extract_ticket_no;
}

enum class task_state : std::uint8_t {
  pending,     // 待分配: no terminal has room, or none is there
  assigned,    // 已分配: locked to one terminal, which has not taken it yet
  running,     // 执行中: under a lease
  retry_wait,  // 待重试
  uncertain,   // 待核实: it may have been done; a terminal looks, or will
  manual,      // 待人工: only a person can tell
  done,
  failed,
  cancelled,
  expired,  // the deadline came first
};
constexpr bool is_over(task_state state) {
  return state >= task_state::done;
}

enum class task_mode : std::uint8_t { execute, verify };

// How one of several terminals is chosen. Ties go to who was given something longest ago.
enum class strategy : std::uint8_t {
  round_robin,   // who was given something longest ago
  least_tasks,   // who has the fewest, waiting and running
  load_balance,  // the same by weight, by how long that type takes there, and by how much fails
};

// Who may do a task.
struct task_target {
  std::vector<office_no> offices{};      // those that the user may work for; at least one, in order
  std::vector<terminal_id> terminals{};  // one of these; none: any
  terminal_group group{};                // one of this group, unless it is 0
  friend bool operator==(task_target const&, task_target const&) = default;
};

}  // namespace chepiao::agency
