#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/feed/table_folder.h"
#include "catalog/timetable/builder.h"

namespace chepiao {

// The stations of the native format's stations.csv.
class native_stations {
 public:
  // Reads the table and adds its stations to the builder. `previous` is the timetable in use, or
  // null. Throws unusable_feed.
  native_stations(table_folder const&,
                  timetable const* previous,
                  station_map const&,
                  timetable_builder&,
                  import_report&);

  std::optional<station_id> find(std::string_view code) const;
  std::span<station const> all() const { return stations_; }

 private:
  struct entry {
    std::size_t index = 0;  // into stations_
    std::uint64_t line = 0;
  };

  void add(table_file const&, timetable const* previous);

  std::vector<station> stations_;
  std::vector<station_id> ids_;                        // of stations_
  std::map<std::string, entry, std::less<>> by_code_;  // by plain_code
};

}  // namespace chepiao
