#pragma once

#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/feed/import_report.h"

// Lookup of tables among the file names of a folder or an archive.

namespace chepiao {

// True for *.txt, *.csv, *.tsv and spreadsheets, in any case, but not for hidden and lock files.
bool is_table_name(std::string_view);

// The names of the plain files in a folder, sorted. Throws unusable_feed: not_found,
// folder_too_many_files.
std::vector<std::string> file_names_in(std::filesystem::path const& folder);

// The file that stands for `wanted`: "fares.csv" finds "Fares.CSV", "fares.txt" and "fares.xlsx",
// and "network.toml" finds "Network.toml". A lone .xls or .ods is found too, so that table_reader
// can refuse it. Throws unusable_feed "ambiguous_table" when there are two, as with fares.csv and
// fares.xlsx.
std::optional<std::string> find_table(std::span<std::string const> names, std::string_view wanted);

// Adds the note "unknown_file", with the nearest known name, for each table or TOML file that
// find_table does not return for any of `known`.
void report_unknown_files(std::span<std::string const> names,
                          std::span<std::string_view const> known,
                          import_report&);

}  // namespace chepiao
