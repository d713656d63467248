#pragma once

#include <span>

#include "catalog/timetable/timetable.h"
#include "platform/http_server/patchable_body.h"
#include "sales/offer/sale_start.h"
#include "server/common/journey_offers.h"
#include "server/common/wire_names.h"

namespace chepiao::api {

// How a search with changes is answered.
struct planned_text {
  timetable const& schedule;
  wire_names const& names;
  sale_start const& start;
  bool fares_assumed = false;
  bool has_fare_choice = false;

  // One item for each. All but the first begin with a comma.
  void append(http::text_items&, std::span<journey_offer const>) const;
};

}  // namespace chepiao::api
