#pragma once

#include <cstdint>
#include <optional>

#include "agency/dispatch/book.h"

// Which terminal is given a task.

namespace chepiao::agency {

// What somebody is looked for.
struct errand {
  accept_task const& wish;
  task_mode mode{};
  office_no office{};     // where it is verified
  terminal_id shunned{};  // only if nobody else can do it
};
errand errand_of(task_row const&);

// Whether the terminal is of the right office and can do it, busy or not.
bool may_do(terminal_row const&, errand const&);
// Whether there is one at work now, apart from the one that is shunned.
bool another_could(book const&, errand const&);

// Nothing when no terminal has room, or when its user is next and would have to wait for a terminal
// that is at work for others: it waits in line, for whoever asks first.
std::optional<task_assigned> place(book const&, task_id, errand const&);

}  // namespace chepiao::agency
