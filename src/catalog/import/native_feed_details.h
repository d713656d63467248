#pragma once

// The tables and cells in which the native format holds the details of a GTFS feed, so that an
// export loses nothing.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/feed/table_folder.h"
#include "catalog/timetable/builder.h"

namespace chepiao {

void read_native_routes(table_folder const&, timetable_builder&);  // routes.csv, if there is one

// A list cell whose items are NAME=VALUE. Other items are left out.
std::map<std::string, std::string> named_items(std::string_view cell);
std::string named_items_cell(std::map<std::string, std::string> const&);

// service::stop_numbers as such a cell, with spaces between the numbers.
using stop_numbering = std::map<std::string, std::vector<std::uint32_t>>;
stop_numbering stop_numbers_in(std::string_view cell);
std::string stop_numbers_cell(stop_numbering const&);

}  // namespace chepiao
