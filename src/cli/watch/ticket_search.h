#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "cli/watch/cookie_jar.h"
#include "cli/watch/host_line.h"
#include "cli/watch/train_row.h"
#include "platform/base/service_day.h"

namespace chepiao::upstream {

class station_list;

// The station to search with. Hosts add the other stations of its city themselves.
struct searched_station {
  std::string code;
  bool is_exact = false;  // the text rules those out: 北京站, as opposed to 北京
};

// Looks for trains, as nobody in particular. One thread at a time.
class ticket_search {
 public:
  explicit ticket_search(host_line& line) : line_{line} {}

  // Asks how the search is called now, so that the next one begins with itself.
  or_trouble<void> get_ready(patience& waiting) { return find_query(waiting); }
  // Whose seats the next searches are about: a host may keep some for students.
  enum class quota : std::uint8_t { all, students };
  void look_for(quota whose) { whose_ = whose; }

  // Stations by code; where the host says so, those of the same city count, too.
  or_trouble<std::vector<train_row>> trains(service_day,
                                            std::string const& from,
                                            std::string const& to,
                                            patience&);
  // Codes of all stations where the train calls.
  or_trouble<std::vector<std::string>> stops(train_row const&, service_day, patience&);
  // Downloaded on first use.
  or_trouble<std::shared_ptr<station_list const>> stations(patience&);
  // See station_list::find.
  or_trouble<searched_station> find_station(std::string const& name, patience&);
  std::string name_of(std::string const& station_code) const;

 private:
  or_trouble<void> find_query(patience&);

  host_line& line_;
  cookie_jar cookies_;
  quota whose_ = quota::all;
  std::string query_;  // the host gives it another name now and then; empty: not known
  std::shared_ptr<station_list const> stations_;  // null until it is read
};

}  // namespace chepiao::upstream
