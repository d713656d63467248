#pragma once

#include <span>
#include <string_view>

#include "catalog/feed/table_reader.h"

// The files and columns of the GTFS specification and of its common extensions. Names that are not
// listed here are reported as unknown.

namespace chepiao {

std::span<std::string_view const> gtfs_file_names();

// The columns of a file that the importer reads; no columns for any other file.
table_columns gtfs_columns(std::string_view file);

// Whether the file needs at least a header in every feed.
bool is_required_gtfs_file(std::string_view file);

}  // namespace chepiao
