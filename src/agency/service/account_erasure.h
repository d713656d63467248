#pragma once

#include "platform/base/ids.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// Erases the task payloads, host bookings, call log and membership of a deleted account. Blocks.
// What fails now is retried by the next agencies::tidy().
void erase_account_data(api::agency_cloud&, account_id);

}  // namespace chepiao::agency
