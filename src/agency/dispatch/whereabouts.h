#pragma once

#include "agency/dispatch/book.h"

// The moves of tasks from one place to another. Each keeps all that is known by place in step:
// lines, terminals' lists, times that are due, counts.

namespace chepiao::agency {

void set_state(book&, task_row&, task_state, instant at);

// Out of wherever it is; afterwards it is nowhere.
void take_out(book&, task_row&);
// From nowhere.
void put_in_line(book&, task_row&);
void put_to_rest(book&, task_row&, instant until);
void put_in_queue(book&, task_row&, terminal_row&, instant until);
void put_under_lease(book&, task_row&, terminal_row&, instant until);

// Another time for a task that is queued or leased.
void put_off(book&, task_row&, instant until);

}  // namespace chepiao::agency
