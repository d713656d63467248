#pragma once

#include "planning/catalog_drafts/draft_service.h"
#include "server/middleware/route.h"

// Staff routes that read and edit the entities of a draft.

namespace chepiao::api::admin {

route_table draft_entity_routes(draft_service&);

}  // namespace chepiao::api::admin
