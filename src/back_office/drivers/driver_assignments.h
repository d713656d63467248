#pragma once

#include <optional>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"

// The assignments of drivers to departures, in back_office.db. A departure's id may change with the
// timetable, so an assignment holds for a service with the same base key, or with the same number,
// ends and time of departure. Any thread; all functions block and throw sql::error.

namespace chepiao {

class back_office_db;

struct assigned_drivers {
  std::vector<account_id> every_day;
  std::vector<account_id> this_day;  // if there are any, they replace the others

  bool includes(account_id) const;
};

assigned_drivers drivers_of(back_office_db&, service const&, service_day);

// Each list that is given replaces the stored one.
struct driver_change {
  std::optional<std::vector<account_id>> every_day;
  std::optional<std::vector<account_id>> this_day;
};
// Also deletes the assignments for days that are more than a year before `today`.
void assign_drivers(
    back_office_db&, service const&, service_day, driver_change const&, service_day today);

// Both days are included.
std::vector<departure_id> departures_of_driver(
    back_office_db&, timetable const&, account_id, service_day first, service_day last);

}  // namespace chepiao
