#pragma once

#include <optional>

#include "sim/catalog/random_command.h"
#include "sim/products/model.h"

// Random commands about products. None: there is nothing to do it with.

namespace chepiao::sim::products {

using catalog::drawn_command;

std::optional<drawn_command> draw_command(model const&, instant now, dice&);
// A step towards paying for this order.
drawn_command draw_payment(model const&, order_id, dice&);

}  // namespace chepiao::sim::products
