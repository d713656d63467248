#pragma once

// The passengers' endpoints. Each function binds one area's handlers to their operations.

namespace chepiao::api {
class endpoint_table;
}

namespace chepiao::api::v1 {



}  // namespace chepiao::api::v1
