#include "catalog/timetable/side_table.h"

#include <utility>

#include <fmt/format.h>

#include "catalog/timetable/known_names.h"

namespace chepiao {

side_table::side_table(side_table_input const& input,
                       std::string error_code,
                       table_columns const& columns,
                       table_limits const& limits)
    : error_code_{std::move(error_code)} {
  try {
    rows_.emplace(input.source, input.name, columns, input.report,
                  table_options{.encoding = input.encoding, .limits = limits});
  } catch (unusable_feed const& error) {
    if (error.code() != "missing_column") {
      throw;
    }
    throw unusable_feed{error_code_, error.what()};
  }
  if (rows_->empty()) {
    input.report.note({input.name, 0, "empty_file", "the file is empty, so it changes nothing"});
  }
}

bool side_table::next() {
  auto const row = rows_->next();
  if (row == table_row::malformed) {
    fail(rows_->problem());
  }
  return row == table_row::good;
}

std::string_view side_table::operator[](std::string_view column) const {
  return (*rows_)[rows_->column(column)];
}

station_id side_table::station_in(timetable const& schedule, std::string_view column) const {
  auto const code = (*this)[column];
  auto const found = station_for_code(schedule, code);
  if (!found) {
    fail(unknown_station_text(schedule.stations, code));
  }
  return *found;
}

void side_table::fail(std::string_view cause) const {
  throw unusable_feed{error_code_, fmt::format("{}:{}: {}", rows_->name(), rows_->line(), cause)};
}

}  // namespace chepiao
