#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include <boost/json/object.hpp>

#include "catalog/bundle/catalog_bundle.h"

namespace chepiao {

// The services of a catalog on which some stops, or all, cannot be booked for lack of a fare.
struct unsellable_list {
  static constexpr auto kListedMax = std::size_t{1000};

  struct entry {
    std::string train;
    std::string key;
    bool has_no_fare = false;
    std::vector<std::string> from{};  // station names, as in unpriced_service
    std::vector<std::string> to{};
  };

  std::size_t count = 0;  // including those beyond kListedMax
  std::vector<entry> listed{};
};

unsellable_list unsellable_in(catalog_bundle const&, instant now);

boost::json::object unsellable_json(unsellable_list const&);

}  // namespace chepiao
