#pragma once

#include <vector>

#include "agency/dispatch/book.h"

// What follows when a terminal no longer has a task, by what is known of it.

namespace chepiao::agency {

using events = std::vector<event>;

// It is over. `e` says how; whose it was and its fee are filled in. With the last part ends what
// sums them up.
void end_task(book const&, task_row const&, task_ended e, events&);
// The same, without its whole.
void end_part(task_row const&, task_ended e, events&);
// The end of what sums up parts, when with these last ones all are over.
void end_whole(task_row const&, std::size_t not_done, events&);

// Nothing was changed at the host; `why` is not_now or not_done.
void nothing_was_done(
    book const&, task_row const&, task_released::reason why, instant now, events&);
// It may have been done or not; `why` is lease_ended or cannot_tell.
void nobody_knows(book const&, task_row const&, task_released::reason why, instant now, events&);
// Back in line, or to another terminal that has room.
void give_on(book const&, task_row const&, task_released, events&);

}  // namespace chepiao::agency
