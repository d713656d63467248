#pragma once

#include "platform/base/result.h"
#include "sales/command/command.h"
#include "sim/products/model.h"

// Compares the engine's decision on a command with the model's own prices and capacities. The model
// has not folded the decision yet. Both functions throw `wrong`.

namespace chepiao::sim::products {

void check_granted(model const&, command_body const&, record const&);
void check_refused(model const&, command_body const&, refusal_id, instant now);

}  // namespace chepiao::sim::products
