#pragma once

#include <cstdint>
#include <vector>

#include "agency/dispatch/event.h"
#include "platform/base/enum_table.h"

namespace chepiao::agency {

// Whose money it is. Users have two accounts each, the operator the others.
enum class fund : std::uint8_t {
  cash,        // of a user, free
  held,        // of a user, for tasks that are not over
  paid_in,     // the world outside: minus what came from there
  revenue,     // fees of tasks
  fares,       // of tickets, on the way to the operator's main book
  adjusted,    // corrections and deductions
  commission,  // minus what resellers have earned
};
constexpr auto kFunds = int{kEnumCount<fund>};
// Snapshots leave out the last fund, which follows from the others: all add up to nothing.
constexpr auto kSavedFunds = kFunds - 1;

// Double entry: an amount leaves one account and comes to another.
struct transfer {
  fund from{};
  fund to{};
  account_id user{};    // whose cash or held it is
  fine_units amount{};  // more than nothing
};

// The fund that a change of a user's funds comes from or goes to.
fund source_of(change_funds::reason);

// What an event does to money; `held` is what the task's hold was, of task_ended. At most four.
std::vector<transfer> transfers_of(event const&, fine_units held);

}  // namespace chepiao::agency
