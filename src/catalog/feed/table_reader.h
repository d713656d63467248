#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/feed/byte_source.h"
#include "catalog/feed/cell_values.h"
#include "catalog/feed/import_report.h"

namespace chepiao {

struct table_limits {
  std::size_t row_bytes = std::size_t{64} * 1024;  // in UTF-8, padding and quotes included
  std::size_t fields = 512;
  std::uint64_t rows = 20'000'000;
};

struct table_options {
  std::string encoding{};  // a result of encoding_named; empty: detect it
  table_limits limits{};
};

// The columns that a caller understands. The names must outlive the reader's constructor. With no
// names at all, columns are taken by position and none is reported as unknown.
struct table_columns {
  std::vector<std::string_view> required{};
  std::vector<std::string_view> optional{};  // also those that the format has and nobody reads
  bool has_header = true;                    // false: every row is data
};

enum class table_row : std::uint8_t {
  good,
  malformed,  // too many fields, an open quote or a spreadsheet error; `problem` says which
  end,
};

// Streaming reader of one table, in delimited text or an .xlsx workbook (told by content). The
// forms that it accepts are listed in docs/reference/table-files.md. Missing fields at the end of a
// row are empty.
//
// It writes to the report: the encoding, `rows_read`, title rows and repeated headers (ignored),
// stray quotes and undecodable bytes (repaired), unknown columns (notes). The caller reports
// malformed rows, since only it knows what else is lost with them.
//
// Throws unusable_feed: missing_column, duplicate_column, unsupported_format, csv_row_too_long,
// csv_too_many_fields, csv_too_many_rows, xlsx_damaged, xlsx_too_large, xlsx_sheet_ambiguous.
class table_reader {
 public:
  // Reads up to the header. `name` is the file's. The source and the report must outlive this.
  table_reader(byte_source&,
               std::string name,
               table_columns const&,
               import_report&,
               table_options const& = {});
  ~table_reader();
  table_reader(table_reader const&) = delete;
  table_reader& operator=(table_reader const&) = delete;

  // True for a file with no text at all. It has no columns and no rows, and is no error here.
  bool empty() const { return empty_; }

  // Known columns are spelt as the caller spells them, others as in the file.
  std::vector<std::string> const& header() const { return header_; }
  std::optional<std::size_t> column(std::string_view name) const;

  // Moves to the next row that is not blank.
  table_row next();

  // A field of the current row in UTF-8, trimmed; valid until `next`. Empty when there is none.
  std::string_view operator[](std::size_t column) const {
    return column < fields_.size() ? fields_[column] : std::string_view{};
  }
  std::string_view operator[](std::optional<std::size_t> column) const {
    return column ? (*this)[*column] : std::string_view{};
  }
  std::size_t field_count() const { return fields_.size(); }  // without empty ones at the end

  // Whether the field is a number that a workbook shows with a currency sign.
  bool shows_money(std::optional<std::size_t> column) const {
    return column && std::ranges::find(money_columns_, *column) != money_columns_.end();
  }
  // What a comma in a number means in this file; for parse_decimal and its relatives.
  comma_use commas() const;

  std::string const& name() const { return name_; }
  std::uint64_t line() const { return line_; }  // where the current row begins, from 1
  std::uint64_t rows() const { return rows_; }  // data rows so far, malformed ones included
  std::string const& problem() const { return problem_; }

 private:
  class state;

  std::string name_;
  std::vector<std::string> header_;
  std::vector<std::string_view> fields_;
  std::vector<std::size_t> money_columns_;
  std::string problem_;
  std::uint64_t line_ = 0;
  std::uint64_t rows_ = 0;
  bool empty_ = false;
  std::unique_ptr<state> state_;
};

}  // namespace chepiao
