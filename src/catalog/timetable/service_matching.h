#pragma once

#include <optional>
#include <span>
#include <vector>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// A service of a new feed that has no id yet. Its stations have the ids of the previous timetable.
struct unmatched_service {
  service run;  // its id, days and formation are not read
  calendar days;
  bool number_from_id = false;  // the feed has no number for it, only an id that may change
};

// For each service, the previous one that is the same train (docs/reference/timetable-format.md,
// "Recognising trains"). No id is given twice. Each service is compared with a bounded number of
// candidates, and the result depends on nothing but the arguments.
std::vector<std::optional<service_id>> match_services(std::span<unmatched_service const>,
                                                      timetable const& previous,
                                                      service_day today);

}  // namespace chepiao
