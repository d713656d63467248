#pragma once

#include <optional>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "sales/command/sale_limits.h"
#include "sales/journeys/booking_view.h"
#include "sales/read_model/order_store.h"

// The steps that put a whole booking together: what the engine has of it, and the rest from the
// order store. Those with a pipeline block.

namespace chepiao {

class pipeline;

// Adds what the engine has of this order's booking, if anything. With a channel, `out` must have a
// list of actions.
result<void> add_live_orders(pipeline&, order_id, std::optional<sales_channel>, booking_view& out);

// A booking of an earlier release can be in the engine in several unlinked parts. Adds those that
// the order `looked_up` did not lead to.
result<void> add_unlinked_orders(pipeline&,
                                 stored_booking const&,
                                 order_id looked_up,
                                 std::optional<sales_channel>,
                                 booking_view& out);

// Adds the orders that `out` lacks, with their journeys, and puts all into the store's sequence.
void add_stored_orders(std::vector<stored_order>,
                       timetable const&,
                       sale_limits const&,
                       booking_view& out);

}  // namespace chepiao
