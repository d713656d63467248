#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "catalog/feed/import_report.h"
#include "catalog/import/cn_run.h"
#include "catalog/import/cn_stations.h"
#include "catalog/import/import.h"
#include "catalog/timetable/builder.h"

namespace chepiao {

// info.csv by train number, in the order in which the numbers first come. Its stations are added to
// the builder; those whose code is made up are reported once. Rows that cannot be read are
// rejected.
class cn_table {
 public:
  struct numbered {
    std::string number;
    std::vector<cn_row> rows{};
    std::uint64_t lost_line = 0;  // of its first row that cannot be read; 0: none
  };

  // Throws unusable_feed "missing_column".
  void read(std::filesystem::path const&,
            import_options const&,
            cn_stations const&,
            timetable_builder&,
            import_report&,
            import_progress const&);

  std::string const& file() const { return file_; }
  std::vector<numbered>& numbers() { return numbers_; }

 private:
  class reading;

  std::string file_;
  std::vector<numbered> numbers_;
};

}  // namespace chepiao
