#pragma once

#include "sim/catalog/scenario.h"

// The simulator's scenario in which fares, extras, passes and vouchers are sold.

namespace chepiao::sim::products {

// As catalog::play.
history play(catalog::story const&, bool prints);

}  // namespace chepiao::sim::products
