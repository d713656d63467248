#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <unordered_map>

#include "sales/event/itinerary.h"

namespace chepiao {

// A dated_itinerary whose stops are shared.
struct shared_route {
  instant day_start{};
  std::shared_ptr<itinerary const> run;  // null: unknown
};

// One copy of each itinerary in use: equal ones always have the same address. A service has the
// same one on most days, so memory follows the number of services and not of departures.
class itinerary_pool {
 public:
  std::shared_ptr<itinerary const> intern(itinerary const&);
  shared_route intern(dated_itinerary const& route) { return {route.day_start, intern(route.run)}; }

 private:
  std::unordered_multimap<std::uint64_t, std::weak_ptr<itinerary const>> by_hash_;
  std::size_t sweep_at_ = 64;
};

}  // namespace chepiao
