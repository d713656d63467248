#pragma once

#include <string_view>

#include "catalog/bundle/catalog_bundle.h"
#include "catalog/export/export_files.h"
#include "catalog/export/gtfs_export_trips.h"
#include "catalog/timetable/lines.h"

// The optional files of a GTFS export. Each leaves out what GTFS would state wrongly.

namespace chepiao {

// That of its imported route, or else the operator's.
inline std::string_view gtfs_agency_id(timetable const& schedule, service const& run) {
  auto const* const route = schedule.route_of(run);
  auto const* const carrier = carrier_of(schedule, run.id);
  // The operator may have given the line to a carrier that its source does not know.
  if (carrier != nullptr && route != nullptr && carrier->source_name != route->agency_name) {
    auto const usual = std::ranges::find_if(schedule.routes, [&](auto const& each) {
      return each.second.agency_name == carrier->source_name && !each.second.agency_name.empty();
    });
    return usual != schedule.routes.end() && !usual->second.agency_id.empty()
               ? usual->second.agency_id
               : run.carrier;
  }
  return route != nullptr && !route->agency_id.empty() ? std::string_view{route->agency_id} : "1";
}

// transfers.txt, from the feed's rules and the bundle's transfer times.
void export_gtfs_transfers(catalog_bundle const&, exported_trips const&, export_files&);

// fare_attributes.txt and fare_rules.txt, in which each station is the zone with its code. Returns
// whether there are any.
bool export_gtfs_fares(catalog_bundle const&, exported_trips const&, export_files&);

}  // namespace chepiao
