#pragma once

#include <filesystem>
#include <optional>

#include "catalog/bundle_import/kept_fares.h"
#include "catalog/bundle_import/source_record.h"

namespace chepiao {

// Where the fares of a source in GTFS are, and what is known beside it.
struct gtfs_fare_source {
  std::filesystem::path feed;
  std::optional<std::filesystem::path> passengers;  // passengers.csv
  std::string const& encoding;
  std::string const& fare_map;         // its text; empty: the built-in one
  std::string fare_map_name;           // of its file, for messages
  std::vector<std::string> own_types;  // in force
};

// Notes the entries of the fare map that fit nothing. Throws unusable_feed.
supplied_fares read_gtfs_source_fares(gtfs_fare_source const&,
                                      imported&,
                                      std::int32_t rounding_step);

}  // namespace chepiao
