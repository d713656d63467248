#pragma once

#include "server/agency/native.h"

namespace chepiao::api::cloud {

// GET /api/v1/agency/summary and its staff twin. Each section is limited as the list behind it
// is, and null for a caller who may not see that list.
result<told> get_agency_dashboard(asking const&);

}  // namespace chepiao::api::cloud
