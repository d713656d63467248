#pragma once

#include <memory>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "sales/command/reply.h"
#include "sales/inventory/availability.h"

namespace chepiao {

// How a stretch of a departure runs at this moment, and whether it is sold.
struct live_status {
  leg_status leg{};
  bool sales_closed = false;

  bool is_sold() const { return !leg.cancelled && !sales_closed; }
};

// `counts` may be null. While a catalog version is being activated they may be those of another
// list of stops; then only what holds for the whole departure is reported.
live_status status_of(free_counts const* counts, service const&, stop_index from, stop_index to);

// The part of the service that runs, likewise; empty if the departure is cancelled.
stretch running_part(free_counts const* counts, service const&);

// What was announced for these stops; null if nothing.
std::shared_ptr<departure_status const> announced_status(free_counts const* counts, service const&);

// Whether the stretch is cancelled, or one of its ends is skipped; cheaper than status_of().
bool is_cancelled(free_counts const* counts, service const&, stop_index from, stop_index to);

}  // namespace chepiao
