#pragma once

#include <optional>
#include <string_view>
#include <unordered_map>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// Index of a timetable's stations by the stop ids of its GTFS feed. The timetable must outlive it.
class stop_lookup {
 public:
  explicit stop_lookup(timetable const& schedule) : schedule_{schedule} {
    for (auto i = std::uint32_t{0}; i < schedule.stations.size(); ++i) {
      for (auto const& id : schedule.stations[i].stop_ids) {
        by_id_.emplace(id, station_id{i});
      }
      for (auto const& [id, platform] : schedule.stations[i].platform_codes) {
        by_id_.emplace(id, station_id{i});
      }
    }
  }

  // A station keeps its code when the feed gives that id to another, so codes come last.
  std::optional<station_id> operator()(std::string_view stop_id) const {
    auto const found = by_id_.find(stop_id);
    return found != by_id_.end() ? found->second : schedule_.station_by_code(stop_id);
  }

 private:
  timetable const& schedule_;
  std::unordered_map<std::string_view, station_id> by_id_;
};

}  // namespace chepiao
