#pragma once

#include <string>
#include <vector>

#include "catalog/feed/import_report.h"
#include "platform/text/toml_reader.h"

namespace chepiao {

// Checks the keys of a formations.toml. Returns a note "unknown_key", with the nearest known key,
// for each that the format lacks. Throws unusable_feed "bad_formations" for a value of the wrong
// type.
std::vector<import_report::finding> check_formation_keys(toml::table const&,
                                                         std::string const& file_name);

}  // namespace chepiao
