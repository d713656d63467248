#pragma once

#include <map>
#include <string>
#include <vector>

#include "cli/watch/cookie_jar.h"
#include "cli/watch/host_line.h"
#include "cli/watch/train_row.h"
#include "platform/base/service_day.h"

namespace chepiao::upstream {

// Looks for journeys with a change of trains, as nobody in particular. Hosts tell them a page at a
// time: each look reads the next one, and after the last the first again. One thread.
class transfer_search {
 public:
  explicit transfer_search(host_line& line) : line_{line} {}

  // Stations by code.
  or_trouble<std::vector<train_row>> look(service_day,
                                          std::string const& from,
                                          std::string const& to,
                                          patience&);

 private:
  or_trouble<void> find_query(patience&);

  host_line& line_;
  cookie_jar cookies_;
  std::string query_;                         // as in ticket_search
  std::map<std::string, std::string> pages_;  // where the next one begins, by day and way
};

}  // namespace chepiao::upstream
