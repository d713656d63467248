#pragma once

#include "server/common/search_answers.h"
#include "server/v1/search_routes.h"

namespace chepiao::api::v1 {

// Handler of GET /api/v1/lowest-fares: the lowest bookable price on each day of a range, from the
// journeys that a search with the same criteria finds.
struct get_lowest_fares {
  plan_journeys deps;
  search_answers& cache;
  void operator()(http::request const&, reply_to) const;
};

}  // namespace chepiao::api::v1
