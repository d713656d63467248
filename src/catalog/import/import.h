#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "catalog/feed/import_report.h"
#include "catalog/import/sold_departures.h"
#include "catalog/timetable/builder.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/service_day.h"

namespace chepiao {

// A row of a station map. It holds for later editions while the id has this name.
struct stored_decision {
  std::string name;
  std::string station;
};

// A GTFS agency to import. The next edition may change either of these.
struct chosen_agency {
  std::string id;
  std::string name;
};

struct import_options {
  std::optional<std::filesystem::path>
      mapping;  // formations (and names) by kind; none: the built-in one
  std::optional<std::filesystem::path> stations;  // 12306 station list, for `cn`
  service_day today;                              // for counting departures
  int presale_days = 15;
  std::string encoding{};  // of all tables, a result of encoding_named; empty: detect it
  sold_departures sold{};  // for `gtfs`
  station_map station_decisions{};
  // For `gtfs`, like the next: the decisions of earlier imports, by the source's id.
  std::map<std::string, stored_decision, std::less<>> stored_decisions{};
  std::vector<chosen_agency> agencies{};  // empty: all
  // The formations in force. If they are given, the import keeps the operator's set-up wherever the
  // source is silent; otherwise the source replaces everything.
  std::optional<formation_catalog> formations_in_force{};
  std::optional<formation_catalog> preset_formations{};  // none: the built-in ones

  bool keeps_setup() const { return formations_in_force.has_value(); }
  // Those of the file if there is one, else those in force, else the preset's.
  formation_catalog formations(std::optional<std::filesystem::path> const& file) const {
    auto const& given = formations_in_force ? formations_in_force : preset_formations;
    return !file && given ? *given : formation_catalog::load(file);
  }
};

// What a feed makes. `previous` is the timetable in use, whose ids are kept: see timetable_builder.
// Throws unusable_feed.
struct imported {
  timetable schedule;
  import_report report;
  std::vector<std::string> defined_classes{};  // native: also those that no service has
  service_heirs heirs{};
  std::map<std::string, stored_decision, std::less<>> decisions{};  // gtfs: those that applied
  std::vector<chosen_agency> agencies{};                            // gtfs
};
imported import_gtfs(std::filesystem::path const& zip_or_folder,
                     timetable const* previous,
                     import_options const&,
                     import_progress const&);
imported import_cn(std::filesystem::path const& folder,
                   timetable const* previous,
                   import_options const&,
                   import_progress const&);
// Our own format: docs/reference/timetable-format.md; the demo data is written in it.
imported import_native(std::filesystem::path const& folder,
                       timetable const* previous,
                       import_options const&,
                       import_progress const&);

}  // namespace chepiao
