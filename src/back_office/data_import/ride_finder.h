#pragma once

#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "back_office/data_import/import_table.h"
#include "catalog/timetable/search.h"
#include "sales/command/command.h"

namespace chepiao::data_import {

struct found_ride {
  opening_ticket ticket;  // with its departure, stops, class and seat
  instant departs{};
  instant arrives{};
};

// Finds the departure, class and seat that a row of bookings names. It remembers the names of
// stations, and the last search.
class ride_finder {
 public:
  explicit ride_finder(timetable const& schedule) : schedule_{schedule} {}

  std::optional<found_ride> find(import_table&);

 private:
  std::vector<station_id> const* stations(import_table&, std::string_view column);
  std::optional<direct_journey> journey(import_table&);

  timetable const& schedule_;
  std::map<std::string, std::vector<station_id>, std::less<>> stations_;
  std::optional<
      std::tuple<std::vector<station_id> const*, std::vector<station_id> const*, service_day>>
      last_search_;
  std::vector<direct_journey> last_journeys_;
};

}  // namespace chepiao::data_import
