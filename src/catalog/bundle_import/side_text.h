#pragma once

#include <filesystem>
#include <string>

#include "catalog/feed/import_report.h"

namespace chepiao {

// A TOML file as UTF-8. Throws unusable_feed with `code` if it cannot be decoded or is too large.
std::string toml_side_text(std::filesystem::path const&, std::string const& code);

// A table as delimited UTF-8 text; a workbook becomes CSV. `encoding` is that of table_options.
// Throws unusable_feed: `code` if it is too large, and what table_reader throws.
std::string table_side_text(std::filesystem::path const&,
                            std::string const& code,
                            std::string const& encoding,
                            import_report&);

}  // namespace chepiao
