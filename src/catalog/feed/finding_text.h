#pragma once

#include <string>
#include <string_view>

#include "catalog/feed/import_report.h"

// Findings of an import as text for people.

namespace chepiao {

// "stops.csv:3: bad_time: DETAIL". A finding about a whole file has no line number.
std::string finding_text(import_report::finding const&);

// The remedy for a code in English and in Chinese, each after a line break and `indent`. Empty for
// a code that has none.
std::string remedy_lines(std::string_view code, std::string_view indent);

}  // namespace chepiao
