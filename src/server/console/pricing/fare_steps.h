#pragma once

#include <vector>

#include "catalog/fare/fare_trace.h"
#include "catalog/fare/products.h"
#include "contract/schemas/PriceStep.h"

namespace chepiao::api::console {

// The steps of a price, in the order of the calculation. The last has the price to pay.
std::vector<contract::PriceStep> fare_steps_json(tariff const&,
                                                 fare_trace const&,
                                                 passenger_category const*);
// The last step, from the standard fare to the price of a fare product.
contract::PriceStep product_step(product const&, minor_units price);

}  // namespace chepiao::api::console
