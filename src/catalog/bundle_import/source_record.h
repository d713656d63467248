#pragma once

#include <map>
#include <optional>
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

  static source_record parse(std::string_view);
  std::string text() const;
};

}  // namespace chepiao
