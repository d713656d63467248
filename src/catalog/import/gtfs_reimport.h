#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "catalog/import/sold_departures.h"
#include "catalog/timetable/builder.h"
#include "catalog/timetable/timetable.h"

// What keeps a feed importable over a timetable that release 0.1.0 made from it. That release
// merged more trips, kept trips with unreadable stops, and garbled ids that are not UTF-8.

namespace chepiao {

// A run of a GTFS feed on its way to the builder.
struct gtfs_draft {
  run_draft run;
  std::uint32_t trip = 0;
  std::string family;                         // as gtfs_numbers::number::family
  std::vector<std::uint32_t> stops;           // by call: the stop of the feed
  std::vector<std::uint32_t> stop_numbers{};  // by call: its stop_sequence
  bool from_frequency = false;
  bool sold_unchanged = false;  // it has open departures, and the same calls as when they were sold
  bool kept_merged = false;     // it stays part of another trip's service, for its open departures
};

// Gives a draft the key of the previous service whose key is the same but for garbled characters.
void restore_garbled_keys(std::span<gtfs_draft>, timetable const& previous);

// Finds the drafts that operate the sold departures, and merges each into the service under which
// it was sold.
void keep_sold_departures(std::span<gtfs_draft>, timetable const& previous, sold_departures const&);

}  // namespace chepiao
