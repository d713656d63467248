#pragma once

#include <span>

#include "retail/order_notices/booking_update.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao {

// Gives these updates the engine's journeys, with their remedies. A booking that has left the
// engine has none. Blocks. Refusals: overloaded, storage_full, stopping.
result<void> add_remedies(pipeline&, std::span<booking_update* const>);

}  // namespace chepiao
