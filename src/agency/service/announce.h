#pragma once

#include "agency/service/disruption.h"
#include "platform/base/result.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// Delivers an event that the journal lacks, as the disruption feed does, once for its source.
// The order store must have its effects. Blocks, and throws when it cannot read a database.
result<void> announce_disruption(api::agency_cloud&, disruption const&);

}  // namespace chepiao::agency
