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

// The index in `imported` of a formation of another timetable, which is added if it is missing.
std::uint32_t carry_formation(timetable& imported, formation const&);
// Likewise of a time zone.
std::uint32_t carry_zone(timetable& imported, std::string const& zone);
// The route id that a line has in a timetable whose index may be outdated; empty if it has none.
std::string route_of_line(timetable const&, std::string_view line);

// Keeps the departures before the first day of `imported`. Adds those that get another id to the
// heirs.
void keep_days_before_start(
    timetable& imported, timetable const& previous, service_heirs&, instant now, import_report&);

// Likewise those from a day after its end.
void keep_later_edition(timetable& imported,
                        timetable const& previous,
                        service_heirs&,
                        service_day from,
                        import_report&);

// Keeps the operator's own services, and the extra departures that have not arrived, without the
// days on which the source has them now.
void keep_own_services(timetable& imported,
                       timetable const& previous,
                       service_heirs const&,
                       instant now);

// The first and the last day that any of its calendars speaks about.
service_day first_day_of(timetable const&);
service_day last_day_of(timetable const&);

}  // namespace chepiao
