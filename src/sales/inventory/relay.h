#pragma once

#include <cstddef>
#include <span>

#include <boost/container/static_vector.hpp>

#include "platform/base/ids.h"
#include "sales/inventory/free_view.h"
#include "sales/inventory/stretch.h"

namespace chepiao {

// The most parts that a journey on one departure is cut into.
constexpr auto kRelayPartsMax = std::size_t{8};
using relay_parts = boost::container::static_vector<stretch, kRelayPartsMax>;

struct relay_terms {
  std::size_t people = 1;
  std::size_t parts_max = 2;  // 1 to kRelayPartsMax; changes of seat and one
  // Rising; the stops at which seats may be changed. Empty: at any.
  std::span<stop_index const> change_at{};
};

// The stretch cut into the fewest parts such that every part has a seat for each of the people; one
// part when seats are free all the way. Among as few parts the first is as long as can be, then the
// second, and so on. Everybody changes at the same stops, so that the party stays together and each
// part is a journey of its own for choose(). Nothing when it takes more than `parts_max` parts.
relay_parts relay_split(free_view const&, stretch, relay_terms const&);

}  // namespace chepiao
