#pragma once

#include "platform/base/result.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::api::cloud {

// Credits all refunds that the sales engine owes to agency users, once each. One that is refused
// stays due until the next call; only a temporary refusal is returned. Any thread that may block.
result<void> credit_refunds(agency_cloud&);
// The same for a caller that goes on whatever happens. Does not throw: what fails stays due, and is
// tried again within a minute.
void try_to_credit_refunds(agency_cloud&);

}  // namespace chepiao::api::cloud
