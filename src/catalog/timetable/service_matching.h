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
  instant day_start{};          // of today's service day in its time zone
};

// The service as it would be written with the time zone and the service days of a previous one.
struct aligned_service {
  unmatched_service next;
  std::int32_t days_later = 0;  // as day_shift()
};

// Nothing if it is written like that already.
std::optional<aligned_service> aligned_with(unmatched_service const&,
                                            service const& old,
                                            timetable const& previous,
                                            service_day today);

// The same stations within a few minutes, which says more than a number that is only a trip id.
bool have_almost_same_times(std::span<call const>, std::span<call const>);

struct service_match {
  std::optional<service_id> same;
  // Without `same`: one that ran it on some days, and whose other days another service has.
  std::optional<service_id> split_from;
};

// For each service, the previous one that is the same train (docs/reference/timetable-format.md,
// "Recognising trains"). No id is given twice. Each service is compared with a bounded number of
// candidates, and the result depends on nothing but the arguments.
std::vector<service_match> match_services(std::span<unmatched_service const>,
                                          timetable const& previous,
                                          service_day today);

}  // namespace chepiao
