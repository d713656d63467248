#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "catalog/import/gtfs_feed.h"
#include "catalog/timetable/builder.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// A run that the builder accepted, with its origin in the feed.
struct gtfs_added_run {
  std::uint32_t trip = 0;
  std::string key;                   // of the draft
  std::vector<std::uint32_t> stops;  // by call: the stop of the feed, which may be a platform
  bool from_frequency = false;       // one of several departures of the trip
};

// The transfer rules and through services of a feed, from transfers.txt and block_id; null when it
// has none. `schedule` is what the builder finished. Rows that cannot be used go to the report.
std::shared_ptr<transfer_table const> import_gtfs_transfers(gtfs_input&,
                                                            gtfs_feed const&,
                                                            std::span<gtfs_added_run const>,
                                                            timetable_builder const&,
                                                            timetable const& schedule);

}  // namespace chepiao
