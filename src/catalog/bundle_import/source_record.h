#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/bundle_import/import_bundle.h"
#include "catalog/import/import.h"

namespace chepiao {

// The format, mappings and options of the last import: catalog_bundle::source. The next import uses
// them where it has none of its own.
struct source_record {
  std::optional<feed_format>
      format{};  // none: there was no import, or it was by an earlier release
  std::string encoding{};
  std::string fare_map{};  // its text; empty: the built-in one
  std::map<std::string, stored_decision, std::less<>> station_map{};
  std::vector<chosen_agency> agencies{};
  std::set<service_day> edition_starts{};  // of the imported timetables that were still to begin

  // Records an edition that runs from `first` to `last`. It replaces those that begin later, unless
  // it ends where one of them begins. Returns the first day that is then left to that one.
  std::optional<service_day> add_edition(service_day first, service_day last, service_day today);

  static source_record parse(std::string_view);
  std::string text() const;
};

}  // namespace chepiao
