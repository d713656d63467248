#pragma once

#include <vector>

#include "catalog/timetable/search.h"
#include "platform/base/instant.h"
#include "platform/base/service_day.h"
#include "sales/inventory/availability.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "server/common/search_answers.h"
#include "server/common/wire_names.h"

namespace chepiao::api {

// What the answer to a search is made from.
struct journeys_text {
  catalog_snapshot const& catalog;
  wire_names const& names;
  availability const& seats;

  // {"date":...,"journeys":[...]}: those of the ways, which are in order of departure, that have
  // not left, with what it takes to know how long that is so.
  search_answer operator()(std::vector<direct_journey> ways, service_day date, instant now) const;

  // An answer of operator() with current counts. Only the journeys of departures that changed are
  // written again; if their text is the same, so are the body and the tag. Requires a plain body,
  // and `now` in the answer's time span.
  search_answer patched(search_answer, instant now) const;
};

}  // namespace chepiao::api
