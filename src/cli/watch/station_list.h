#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "catalog/timetable/place_index.h"
#include "cli/watch/ticket_search.h"
#include "cli/watch/trouble.h"

namespace chepiao::upstream {

// A host's stations, found by name with the same resolver as the server uses.
class station_list {
 public:
  // From the text of station_name.js.
  explicit station_list(std::string_view script);

  bool empty() const { return stations_.empty(); }
  // Fails as `impossible`, with suggestions, for a text that is unknown or ambiguous.
  or_trouble<searched_station> find(std::string const& text) const;
  // The code itself when it is not listed.
  std::string name_of(std::string const& code) const;

  place_index const& index() const { return index_; }
  station const& at(station_id id) const { return stations_[std::to_underlying(id)]; }

 private:
  std::vector<station> stations_;
  place_index index_{stations_};
};

}  // namespace chepiao::upstream
