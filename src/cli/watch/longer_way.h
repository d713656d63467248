#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/watch/ticket_search.h"

namespace chepiao::upstream {

// Seats of a train on a longer way than wanted, with where one really gets on and off.
struct longer_seats {
  train_row train;
  std::string rides;  // "北京南 – 上海虹桥"
};

// Hosts keep seats for those who go far: a ticket for one stop more may be had where the wanted one
// is not. Looks at one such way at a time, so that nobody is asked more than twice as often. One
// thread.
class longer_way {
 public:
  explicit longer_way(ticket_search& search) : search_{search} {}

  // `trains` go the wanted way. Nothing where there is no such way, or the train was not found on
  // it.
  or_trouble<std::optional<longer_seats>> look(service_day,
                                               std::vector<train_row> const& trains,
                                               patience&);

 private:
  or_trouble<std::vector<std::string>> stops_of(train_row const&, service_day, patience&);

  ticket_search& search_;
  std::map<std::string, std::vector<std::string>> stops_;  // codes, by train
  std::size_t turn_ = 0;
};

}  // namespace chepiao::upstream
