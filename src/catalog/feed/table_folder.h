#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/feed/byte_source.h"
#include "catalog/feed/import_report.h"
#include "catalog/feed/table_reader.h"

namespace chepiao {

// An open table file, whose cells are found by column name. Throws what table_reader throws.
class table_file {
 public:
  // The report must outlive this.
  table_file(std::filesystem::path const&,
             table_columns const&,
             import_report&,
             std::string const& encoding);

  table_row next() { return rows_.next(); }
  table_reader const& rows() const { return rows_; }
  // A cell of the current row, as unguarded_cell gives it; empty when the table has no such column.
  std::string_view operator[](std::string_view column) const;

  // Report the current row.
  void reject(std::string reason, std::string detail) const;
  void repair(std::string reason, std::string detail) const;
  void ignore(std::string reason, std::string detail) const;

 private:
  file_source source_;
  table_reader rows_;
  import_report& report_;
};

// A folder of tables, which are found as find_table finds them, but a file with the exact name
// wins over all others.
class table_folder {
 public:
  // The report must outlive this and its tables. `encoding` is that of table_options. Throws
  // unusable_feed "not_found".
  table_folder(std::filesystem::path, import_report&, std::string encoding);

  bool has_exact(std::string_view name) const;
  bool has_any(std::string_view name) const;  // under any name; never throws
  std::optional<std::filesystem::path> find(std::string_view name) const;
  // Throws unusable_feed "not_found", with the nearest name in the folder.
  std::filesystem::path require(std::string_view name) const;

  // Null when the file is absent. One without text has no columns and no rows.
  std::unique_ptr<table_file> open_optional(std::string_view name, table_columns const&) const;
  // Throws unusable_feed: not_found, and missing_column for a file without text.
  std::unique_ptr<table_file> open(std::string_view name, table_columns const&) const;

  // Adds a note about each table or TOML file that is none of `known`.
  void report_unknown(std::span<std::string_view const> known) const;

 private:
  std::filesystem::path path_;
  import_report& report_;
  std::string encoding_;
  std::vector<std::string> names_;
};

}  // namespace chepiao
