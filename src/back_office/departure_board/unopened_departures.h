#pragma once

#include <cstdint>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/db/sql.h"

namespace chepiao {

// Since when each service is known to have been in the catalog: the last activation before its
// first departure opened. Service -1 has the latest activation, and stands for all others.
inline constexpr auto kServiceStartsTable =
    "CREATE TABLE service_starts (service INTEGER PRIMARY KEY, since INTEGER NOT NULL) STRICT;\n";

// The departures of the timetable that the journal does not have, because nobody has booked them.
// A calendar may reach back to before its service was added, and those days are left out. Throws
// sql::error.
class unopened_departures {
 public:
  struct capacity {
    service_id service{};
    std::int64_t seat_segments = 0;
    service_day since{};
  };

  // `only` is sorted; null: all services.
  unopened_departures(sql::connection& reporting,
                      timetable const&,
                      std::vector<service_id> const* only);

  std::vector<capacity> on(service_day);

 private:
  timetable const& schedule_;
  sql::statement opened_;
  std::vector<capacity> services_;  // by id
};

}  // namespace chepiao
