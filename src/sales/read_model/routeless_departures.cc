#include "sales/read_model/routeless_departures.h"

#include <cstdint>

#include "platform/db/open_database.h"

namespace chepiao {

std::vector<departure_id> routeless_departures(std::filesystem::path const& data_folder) {
  auto db = open_reader(data_folder / "store.db");
  auto rows = db.prepare("SELECT DISTINCT service, day FROM routes WHERE itinerary_no IS NULL");
  auto out = std::vector<departure_id>{};
  while (rows.step()) {
    out.push_back({static_cast<service_id>(rows.integer(0)),
                   service_day{static_cast<std::int32_t>(rows.integer(1))}});
  }
  return out;
}

}  // namespace chepiao
