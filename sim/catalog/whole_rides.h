#pragma once

#include "sales/command/command.h"
#include "sim/catalog/model.h"

namespace chepiao::sim::catalog {

// The models know only rides that are moved or refunded whole. So an operation that would divide
// one becomes the cancellation of a train that never left.
command_body for_whole_rides(sales_state const&, command_body const&, instant now);

}  // namespace chepiao::sim::catalog
