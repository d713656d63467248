#pragma once

#include <cstddef>
#include <memory>
#include <span>

#include "agency/dispatch/dispatcher.h"
#include "agency/dispatch/event.h"
#include "agency/tasks/snapshots.h"

// How the dispatcher's state is had again from what was kept of it.

namespace chepiao::bureau {

// Throws corrupt_bytes.
std::unique_ptr<agency::dispatcher> state_in(agency::dispatch_rules const&,
                                             std::span<std::byte const> saved);
saved_state snapshot_of(agency::dispatcher const&, journal::position const&);

void apply_all(agency::dispatcher&, std::span<agency::record const>);

}  // namespace chepiao::bureau
