#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "catalog/feed/table_folder.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/passenger_type.h"

namespace chepiao {

struct fare_table_folder;

// One row of a fare table of the native format. A cell that cannot be used rejects the row, once,
// and reads as a default value: check `usable` before taking the values.
class fare_table_row {
 public:
  fare_table_row(table_file const& table, fare_table_folder const& folder)
      : table_{table}, folder_{folder} {}

  std::string_view operator[](std::string_view column) const { return table_[column]; }
  bool has_column(std::string_view name) const { return table_.rows().column(name).has_value(); }
  std::uint64_t line() const { return table_.rows().line(); }

  station_id station(std::string_view column);
  place_class_id place_class();
  passenger_type passenger();
  // A whole number from 0 to 1,000,000,000, which may be followed by `unit`.
  std::int64_t number(std::string_view column, std::string_view unit = {});
  // Throws unusable_feed "bad_fares" for a fraction: the whole table is then in the wrong unit.
  minor_units amount(std::string_view column);
  // An amount that is empty, "-" or 0 is no price: 0 is returned.
  minor_units optional_amount(std::string_view column);

  // The column `amount`, which may be kFreeFare. A row with no price there is ignored.
  minor_units price();
  bool is_free() const;
  // A whole number from -1,000,000,000 to 1,000,000,000; `otherwise` for an empty cell.
  std::int32_t signed_number(std::string_view column, std::int32_t otherwise);

  void reject(std::string reason, std::string detail);
  void ignore(std::string reason, std::string detail);
  void note(std::string reason, std::string detail) const;

  bool usable() const { return !dropped_; }
  // The finding that rejected the row, if one did.
  std::optional<import_report::finding> const& rejection() const { return rejection_; }

 private:
  // Of a workbook's cell that shows a currency, and is therefore in the major unit.
  std::optional<minor_units> shown_amount(std::string_view column);

  table_file const& table_;
  fare_table_folder const& folder_;
  bool dropped_ = false;
  std::optional<import_report::finding> rejection_;
};

// Reader of the fare tables in a folder.
struct fare_table_folder {
  table_folder const& folder;
  timetable const& schedule;
  import_report& report;
  std::span<std::string const> defined_classes;  // a row for one that no service has is ignored
  // Why the first file that only resembles a table by its name, such as rates.txt, was not read.
  std::optional<unusable_feed> unread{};
  std::vector<std::string> own_types{};  // the codes of the operator's passenger types
  std::string prefix{};                  // of the names of the tables of a period

  // Calls `take` for each row; does nothing when the table is absent. Prices would fall back to
  // another table unnoticed, so this throws unusable_feed "bad_fares" when rows of prices are
  // rejected and none is usable, or when a filled column seems to be meant as an absent one.
  void read(std::string_view name,
            table_columns const&,
            std::function<void(fare_table_row&)> const& take);
};

}  // namespace chepiao
