#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

// How text is written into the cells of native tables so that it is read back unchanged.

namespace chepiao {

// With an apostrophe before text that a spreadsheet would take for a formula, and before such text
// that has apostrophes in front already.
std::string guarded_cell(std::string_view);
// The reverse. Other apostrophes stay, as in "'s-Hertogenbosch".
std::string_view unguarded_cell(std::string_view);

// Items joined by '|', with a backslash before each '|' and backslash in them.
std::string list_cell(std::span<std::string const>);
// The reverse, without empty items and padding.
std::vector<std::string> list_items(std::string_view);

// A field of a CSV file, in quotes if a spreadsheet could split it.
std::string csv_field(std::string_view);

}  // namespace chepiao
