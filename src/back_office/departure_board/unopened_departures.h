#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/db/sql.h"

namespace chepiao {

// Since when each service is known to have been in the catalog: the last activation before its
// first departure opened. Service -1 has the latest activation, and stands for all others.
inline constexpr auto kServiceStartsTable =
    "CREATE TABLE service_starts (service INTEGER PRIMARY KEY, since INTEGER NOT NULL) STRICT;\n";

struct departure_capacity {
  service_id service{};
  std::int64_t seat_segments = 0;
};

// The departures of the timetable that the journal does not have, because nobody has booked them.
// A calendar may reach back to before its service was added, and those days are left out. Throws
// sql::error.
class unopened_departures {
 public:
  // `only` is sorted; null: all services. With `after`, the timetable is known to have been in
  // force since that day ended.
  unopened_departures(sql::connection& reporting,
                      timetable const&,
                      std::vector<service_id> const* only,
                      std::optional<service_day> after);

  // No departure is earlier. Nothing without services.
  std::optional<service_day> first_day() const;
  // By service.
  std::vector<departure_capacity> on(service_day);
  // Those of these departures, sorted by service, that the journal does not have.
  std::vector<departure_capacity> among(service_day, std::vector<departure_capacity>);

 private:
  struct counted_service {
    departure_capacity capacity;
    service_day since{};
  };

  timetable const& schedule_;
  sql::statement opened_;
  std::vector<counted_service> services_;  // by id
};

}  // namespace chepiao
