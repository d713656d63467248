#pragma once

// The operator console's endpoints. Each function binds one area's handlers to their operations.

namespace chepiao::api {
class endpoint_table;
}

namespace chepiao::api::console {

void add_promo_code_endpoints(endpoint_table&);

}  // namespace chepiao::api::console
