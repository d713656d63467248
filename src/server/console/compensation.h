#pragma once

#include "back_office/compensation/claim_service.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {

// The scheme, the causes of delays, the list of claims, and claims on a passenger's behalf.
void add_compensation_endpoints(endpoint_table&, compensation::claim_service&);

}  // namespace chepiao::api::console
