#pragma once

#include <cstdint>
#include <set>
#include <span>
#include <unordered_map>

#include "retail/watch/watch_job.h"
#include "retail/watch/watch_options.h"
#include "sales/inventory/availability.h"

namespace chepiao {

// Which jobs would travel on which departures. One thread at a time.
class watched_departures {
 public:
  void insert(place_in_line, std::span<watch_option const>);
  void erase(place_in_line, std::span<watch_option const>);
  // The jobs of those whose counts changed since this was asked last.
  void add_changed(availability const&, std::set<place_in_line>& to);

 private:
  struct watched {
    std::uint64_t version = 0;  // of its counts, when they were looked at
    std::set<place_in_line> jobs;
  };
  std::unordered_map<departure_id, watched> departures_;
};

}  // namespace chepiao
