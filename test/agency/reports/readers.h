#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "platform/render/table.h"

// Programs that had no part in writing our files read them: tables, or files that are there.

namespace chepiao::sheets::test {

using lines = std::vector<std::vector<std::string>>;

// openpyxl: the rows below title and period, names of the columns first.
lines xlsx_lines(table const&);
lines xlsx_lines(std::filesystem::path const&);
// Python's csv module: likewise.
lines csv_lines(table const&);
lines csv_lines(std::filesystem::path const&);
// Poppler: one text for each page, blanks where columns are.
std::vector<std::string> pdf_pages(table const&);
std::vector<std::string> pdf_pages(std::filesystem::path const&);

// What a program prints. Throws std::runtime_error when it fails.
std::string printed_by(std::string const& command);
std::string read_file(std::filesystem::path const&);

}  // namespace chepiao::sheets::test
