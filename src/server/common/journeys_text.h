#pragma once

#include <span>

#include "catalog/routing/planner.h"
#include "platform/http_server/patchable_body.h"
#include "sales/availability/live_places.h"
#include "sales/offer/sale_start.h"
#include "server/common/fare_offers.h"
#include "server/common/wire_names.h"

namespace chepiao::api {

// The writer of direct journeys, for a search by places and date alone.
struct journeys_text {
  wire_names const& names;
  availability const& seats;
  sale_start const& start;
  live_places const& places;
  fare_lister const& fares;

  // One item for each. All but the first begin with a comma.
  void append(http::text_items&, std::span<planned_journey const>) const;
};

}  // namespace chepiao::api
