#pragma once

// Services of the timetable in force that stay although an imported one lacks them. None of these
// functions builds the index.

#include "catalog/feed/import_report.h"
#include "catalog/timetable/service_heirs.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// Puts a service of `previous` into `imported`, with these days and with its formation, zone and
// route. It keeps its id if that is free, and its key too. Returns its id.
service_id carry_service(timetable& imported, timetable const& previous, service, calendar days);

// Keeps the departures before the first day of `imported`. Adds those that get another id to the
// heirs.
void keep_days_before_start(
    timetable& imported, timetable const& previous, service_heirs&, instant now, import_report&);

// Keeps the extra departures that have not arrived.
void keep_extra_departures(timetable& imported, timetable const& previous, instant now);

}  // namespace chepiao
