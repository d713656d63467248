#pragma once

#include "agency/dispatch/book.h"

// What the dispatcher infers about a simple terminal, which says nothing between a poll and its
// report.

namespace chepiao::agency {

// The task that the terminal gives up by polling: its oldest, if all its slots are full. It never
// received that task, or has crashed since. Null if there is none.
task_row const* abandoned_task(book const&, terminal_row const&);

// Restarts the terminal's silence timer. Work on a simple lease counts as a sign of life until that
// lease ends.
void renew_silence(book&, terminal_row&, instant now);

}  // namespace chepiao::agency
