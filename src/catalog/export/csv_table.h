#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/export/export_files.h"

namespace chepiao {

// A CSV file that is written row by row. Cells are quoted as needed, but not guarded.
class csv_table {
 public:
  // Columns of `optional` that stay empty in every row are left out.
  csv_table(std::string name,
            std::initializer_list<std::string_view> required,
            std::initializer_list<std::string_view> optional = {});

  // One cell for each column.
  void add(std::initializer_list<std::string_view> cells);

  void write_to(export_files&) const;
  void write_if_filled(export_files&) const;

 private:
  std::string name_;
  std::vector<bool> is_kept_;      // by column
  std::string cells_;              // of the header and all rows, without separators
  std::vector<std::size_t> ends_;  // in `cells_`
};

// Seconds of a day as "26:05:30". The short form drops ":00" at the end.
std::string clock_cell(std::int32_t seconds);
std::string short_clock_cell(std::int32_t seconds);

// Degrees with as many decimals as reading them back needs.
std::string degrees_cell(double);

}  // namespace chepiao
