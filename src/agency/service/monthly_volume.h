#pragma once

#include <cstdint>

#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// The number of the user's tasks that have ended in the operator's current month. It selects the
// tier of a price. Reads the disk.
std::uint64_t monthly_volume(api::agency_cloud&, account_id, instant now);

}  // namespace chepiao::agency
