#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/bundle/catalog_bundle.h"
#include "catalog/feed/import_report.h"
#include "catalog/import/sold_departures.h"
#include "platform/base/instant.h"

namespace chepiao {

enum class feed_format : std::uint8_t { gtfs, cn, native };

// The names in the API and in stored files.
std::string_view name_of(feed_format);
std::optional<feed_format> feed_format_named(std::string_view);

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
  // For `gtfs`: ids or names. None: those of the last import. Empty: all.
  std::optional<std::vector<std::string>> agencies{};
  bool discards_edits = false;  // the source wins over what the operator changed in drafts

  bool keeps_edits() const { return !discards_edits && !replaces_all; }
};

// import_request::agencies for the values that were typed: none, some, or "all".
inline std::optional<std::vector<std::string>> agency_choice(std::vector<std::string> typed) {
  if (typed.empty()) return std::nullopt;
  return typed == std::vector<std::string>{"all"} ? std::vector<std::string>{} : std::move(typed);
}

struct imported_bundle {
  catalog_bundle bundle;
  import_report report;
  service_day first_day{};  // of the source's timetable
  // Which parts are the source's, and not merely kept: names of side files and native fare tables.
  std::set<std::string, std::less<>> supplied{};
  bool is_same_source = true;  // as in service_merge
  // The first day that stays as it is in force, because the source corrects an earlier edition.
  std::optional<service_day> later_edition_from{};
};

// The format of a folder or zip archive, by the names of its tables. Throws unusable_feed:
// unknown_format, and what open_feed throws.
feed_format detect_format(std::filesystem::path const& source);

// Reads a feed into a new bundle. `base` is the bundle in force, or null: its ids are kept, also
// for stations and trains that have new ones in the source, and so is every part that the source
// does not supply (docs/operations/changing-the-catalog.md), and the operator's changes to
// services. merged_import() adds their other changes, and the dates of prices. Side files are only
// decoded here; their readers validate them. Throws unusable_feed, and whatever `progress` throws,
// which is how to cancel it.
imported_bundle import_bundle(import_request const&,
                              catalog_bundle const* base,
                              import_progress const& progress = {});

}  // namespace chepiao
