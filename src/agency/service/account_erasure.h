#pragma once

#include "platform/base/ids.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// Erases the task payloads, host bookings, call log and membership of a deleted account. Blocks.
// Returns false if a step failed; the next agency_service::tidy() retries that for a member.
bool erase_account_data(api::agency_cloud&, account_id);

}  // namespace chepiao::agency
