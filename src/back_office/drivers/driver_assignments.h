#pragma once

#include <optional>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"

// The assignments of drivers to departures, in back_office.db. A departure's id may change with the
// timetable, so an assignment is stored under its lasting key. Any thread; all functions block
// and throw sql::error.

namespace chepiao {

class back_office_db;

constexpr auto kDriverDaysBack = 4;  // a long run may have started that long ago

struct assigned_drivers {
  std::vector<account_id> every_day;
  std::vector<account_id> this_day;  // if there are any, they replace the others

  std::vector<account_id> const& in_force() const {
    return this_day.empty() ? every_day : this_day;
  }
  bool includes(account_id) const;
};

assigned_drivers drivers_of(back_office_db&, timetable const&, service const&, service_day);

// Whether an assignment that has been replaced lasted until then. Known while check-in is open.
bool was_assigned_at(back_office_db&, service const&, service_day, account_id, instant);

// Each list that is given replaces the stored one.
struct driver_change {
  std::optional<std::vector<account_id>> every_day;
  std::optional<std::vector<account_id>> this_day;
};
// Also deletes the assignments for days that are more than a year ago.
void assign_drivers(back_office_db&,
                    timetable const&,
                    service const&,
                    service_day,
                    driver_change const&,
                    instant now);

// Both days are included.
std::vector<departure_id> departures_of_driver(
    back_office_db&, timetable const&, account_id, service_day first, service_day last);

}  // namespace chepiao
