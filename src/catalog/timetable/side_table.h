#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "catalog/feed/byte_source.h"
#include "catalog/feed/import_report.h"
#include "catalog/feed/table_reader.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// A table that the server reads at start-up. The source and the report must outlive its reader.
struct side_table_input {
  byte_source& source;
  std::string name;  // of the file, for messages
  import_report& report;
  std::string encoding{};  // as in table_options
};

// Reader of a table that is taken whole or not at all. Every problem throws unusable_feed with
// `error_code`, and a message with the file and line.
class side_table {
 public:
  side_table(side_table_input const&,
             std::string error_code,
             table_columns const&,
             table_limits const&);

  bool next();
  std::string_view operator[](std::string_view column) const;
  station_id station_in(timetable const&, std::string_view column) const;
  std::uint64_t line() const { return rows_->line(); }

  [[noreturn]] void fail(std::string_view cause) const;

 private:
  std::string error_code_;
  std::optional<table_reader> rows_;
};

}  // namespace chepiao
