#pragma once

#include "identity/accounts/identity.h"
#include "planning/catalog_drafts/draft_service.h"
#include "server/middleware/route.h"

// Staff routes that edit, review and activate drafts of the catalog.

namespace chepiao::api::admin {

route_table draft_routes(draft_service&, identity const& accounts);

}  // namespace chepiao::api::admin
