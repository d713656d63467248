#pragma once

#include <algorithm>
#include <set>
#include <span>

#include "retail/watch/watch_options.h"

namespace chepiao {

// The departures of the jobs that must wait for a moment, to learn what their passengers have.
// Later jobs for those departures wait too, or they would take the seats of who asked first.
class kept_turns {
 public:
  void keep(std::span<watch_option const> options) {
    for (auto const& each : options) {
      departures_.insert(each.first_ride().departure);
    }
  }

  bool hold_up(std::span<watch_option const> options) const {
    return !departures_.empty() && std::ranges::any_of(options, [&](watch_option const& each) {
      return departures_.contains(each.first_ride().departure);
    });
  }

 private:
  std::set<departure_id> departures_;
};

}  // namespace chepiao
