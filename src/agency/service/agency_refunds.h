#pragma once

#include "platform/base/result.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::api::cloud {

// Credits all refunds that the sales engine owes to agency users, once each. What is left after a
// refusal stays due until the next call. Any thread that may block.
result<void> credit_refunds(agency_cloud&);

}  // namespace chepiao::api::cloud
