#pragma once

#include "agency/dispatch/book.h"

// The fold: what each event makes of the book. It decides nothing; an event that does not fit is a
// bug or corruption.

namespace chepiao::agency {

void apply(book&, task_accepted const&, instant at);
void apply(book&, task_assigned const&, instant at);
void apply(book&, task_released const&, instant at);
void apply(book&, task_taken const&, instant at);
void apply(book&, task_ranked const&, instant at);
void apply(book&, cancel_asked const&, instant at);
void apply(book&, task_ended const&, instant at);
void apply(book&, late_result const&, instant at);
void apply(book&, terminal_put const&, instant at);
void apply(book&, terminal_seen const&, instant at);
void apply(book&, funds_changed const&, instant at);
void apply(book&, credit_set const&, instant at);
void apply(book&, tasks_forgotten const&, instant at);

// The money of an event.
void move_money(book&, event const&, fine_units held);

}  // namespace chepiao::agency
