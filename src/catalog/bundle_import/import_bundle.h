#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "catalog/bundle/catalog_bundle.h"
#include "catalog/feed/import_report.h"
#include "catalog/import/sold_departures.h"
#include "platform/base/instant.h"

namespace chepiao {

enum class feed_format : std::uint8_t { gtfs, cn, native };

// A feed and the options for reading it. A file that is named here goes before the source's own.
struct import_request {
  feed_format format{};
  std::filesystem::path source{};  // a folder or a zip archive, in every format
  instant now{};
  std::optional<std::filesystem::path> mapping{};   // formations
  std::optional<std::filesystem::path> stations{};  // 12306 station list, for `cn`
  std::optional<std::filesystem::path> rules{};     // after-sale rules
  std::optional<std::filesystem::path> fare_map{};  // for `gtfs`
  std::string encoding{};  // of all tables, a result of encoding_named; empty: detect it
  sold_departures sold{};  // on the base, for `gtfs`
  // Where an archive is unpacked while it is read; empty: the system's temporary folder.
  std::filesystem::path scratch{};
  std::optional<std::filesystem::path> station_map{};  // decisions about doubtful stations
  // The source stands alone: what it lacks is assumed or gone, and not taken from the base.
  bool replaces_all = false;
  // Rules and side files stay those of the base, whatever the source has.
  bool keeps_terms = false;
  std::string preset{};  // a preset's code; empty: the source's, the base's, or one that suits
};

struct imported_bundle {
  catalog_bundle bundle;
  import_report report;
};

// The format of a folder or zip archive, by the names of its tables. Throws unusable_feed:
// unknown_format, and what open_feed throws.
feed_format detect_format(std::filesystem::path const& source);

// Reads a feed into a new bundle. `base` is the bundle in force, or null: its ids are kept, also
// for stations and trains that have new ones in the source, and so is every part that the source
// does not supply (docs/operations/changing-the-catalog.md). Side files are only decoded here;
// their readers validate them. Throws unusable_feed, and whatever `progress` throws, which is how
// to cancel it.
imported_bundle import_bundle(import_request const&,
                              catalog_bundle const* base,
                              import_progress const& progress = {});

}  // namespace chepiao
