#pragma once

#include "back_office/accounting/entry_builder.h"

// When a pass is earned: evenly over its days or, if it has a number of rides, with each ride and
// the rest on its last day. Each function takes the pass's order.

namespace chepiao::accounting {

void sell_pass(entry_builder&, posted_order&);

// A ride on that day is reserved or, with `sign` -1, given back.
void count_ride(entry_builder&, posted_order&, service_day, int sign);

// The pass ends today, so all that it had yet to earn is earned at once.
void end_pass(entry_builder&, posted_order&);

}  // namespace chepiao::accounting
