#pragma once

#include <boost/json/array.hpp>

#include "catalog/fare/fare_trace.h"

namespace chepiao::api::admin {

// The schema PriceStep, in the order of the calculation. The last has the price to pay.
boost::json::array fare_steps_json(tariff const&, fare_trace const&);

}  // namespace chepiao::api::admin
