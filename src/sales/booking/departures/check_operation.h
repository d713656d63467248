#pragma once

#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/event/event.h"

namespace chepiao {

// A departure that the operator is about to run otherwise than it was sold.
struct operated_departure {
  // How it gets its stock: where nobody held from it yet, or only under an earlier timetable.
  std::vector<event> events;
  stop_index runs_from{};
  stop_index runs_to{};
  bool is_outdated = false;  // its tickets speak of the stops and seats of an earlier timetable
};

// May the operator say what becomes of it, and name these for its passengers? Refusals:
// unknown_departure, invalid_field (too many replacements), departed (its run is over),
// already_cancelled.
result<operated_departure> check_operation(book const&,
                                           sale const&,
                                           departure_id,
                                           std::vector<departure_id> const& replacements,
                                           instant now);

}  // namespace chepiao
