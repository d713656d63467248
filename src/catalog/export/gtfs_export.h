#pragma once

#include <string>

#include "catalog/bundle/catalog_bundle.h"
#include "catalog/export/export_files.h"
#include "platform/base/service_day.h"

namespace chepiao {

struct gtfs_export_options {
  std::string site_url;  // of this shop; may be empty
  std::string version;   // feed_version
  service_day today;     // calendars without a first or last day are bounded around it
};

// A bundle as a GTFS Schedule feed (docs/reference/gtfs.md). trip_id is the service key, stop_id
// the station code and stop_sequence the stop index plus one.
export_files export_gtfs(catalog_bundle const&, gtfs_export_options const&);

}  // namespace chepiao
