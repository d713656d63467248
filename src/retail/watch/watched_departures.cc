#include "retail/watch/watched_departures.h"

namespace chepiao {

void watched_departures::insert(place_in_line job, std::span<watch_option const> options) {
  for (auto const& each : options) {
    for (auto const& leg : each.legs) {
      departures_[leg.way.departure].jobs.insert(job);
    }
  }
}

void watched_departures::erase(place_in_line job, std::span<watch_option const> options) {
  for (auto const& each : options) {
    for (auto const& leg : each.legs) {
      if (auto const at = departures_.find(leg.way.departure); at != departures_.end()) {
        at->second.jobs.erase(job);
        if (at->second.jobs.empty()) {
          departures_.erase(at);
        }
      }
    }
  }
}

void watched_departures::add_changed(availability const& seats, std::set<place_in_line>& to) {
  for (auto& [departure, at] : departures_) {
    if (auto const version = seats.version(departure); version != at.version) {
      at.version = version;
      to.insert(at.jobs.begin(), at.jobs.end());
    }
  }
}

}  // namespace chepiao
