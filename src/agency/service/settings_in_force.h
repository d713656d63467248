#pragma once

#include <optional>
#include <vector>

#include "agency/directory/records.h"
#include "agency/dispatch/ids.h"
#include "agency/tasks/low_marks.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"

namespace chepiao::api {
struct agency_cloud;
}

// Most settings are looked up whenever they count. Some are kept by what works with them: these
// tell it. For threads that may block.

namespace chepiao::api::cloud {

// To be called after each change. The value is kept whatever comes of it: asked again, it is told
// again. Refusals: overloaded, stopping, storage_full.
result<void> put_in_force(agency_cloud&, offices::setting changed);

// Below which users hear that their money runs low: of one, or of all.
std::vector<bureau::low_mark> low_marks(offices::records const&, std::optional<account_id> = {});
result<void> tell_low_marks(agency_cloud&, std::optional<account_id> = {});

// How often a terminal is to ask, where it belongs.
milliseconds poll_interval(offices::records const&, agency::terminal_id);

}  // namespace chepiao::api::cloud
