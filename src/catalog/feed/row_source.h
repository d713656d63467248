#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/feed/table_reader.h"

// The file formats behind table_reader.

namespace chepiao {

// The header is among this many rows that are not blank.
constexpr std::size_t kHeaderSearchRows = 30;

struct source_row {
  std::vector<std::string_view> fields;  // trimmed; valid until the next row is read
  std::uint64_t line = 0;
  std::string problem;                       // not empty: the row is malformed
  bool has_stray_quote = false;              // the fields are a best reading
  std::size_t folded_separators = 0;         // within quoted fields that span lines
  std::vector<std::size_t> money_columns{};  // of numbers that a workbook shows with a currency
};

// The rows of a file, blank ones included.
class row_source {
 public:
  virtual ~row_source() = default;
  virtual bool next(source_row&) = 0;  // false at the end
  virtual comma_use commas() const = 0;
};

// What a format needs to know about its table. All of it outlives the row_source.
struct table_context {
  std::string const& name;
  table_options const& options;
  import_report& report;
  // How many of the fields name a known column. Used only while the row_source is opened.
  std::function<std::size_t(std::span<std::string_view const>)> known_columns_in;
  std::size_t required_columns = 0;
};

// `start` has been read from the source already.
std::unique_ptr<row_source> open_delimited_rows(byte_source&,
                                                std::string start,
                                                table_context const&);
std::unique_ptr<row_source> open_xlsx_rows(byte_source&, std::string start, table_context const&);

// Without ASCII blanks, no-break and ideographic spaces, and zero-width marks at both ends.
std::string_view trim_cell(std::string_view);

[[noreturn]] void refuse_long_row(table_context const&, std::uint64_t line);
[[noreturn]] void refuse_wide_row(table_context const&, std::uint64_t line);

}  // namespace chepiao
