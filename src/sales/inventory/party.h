#pragma once

#include <bitset>
#include <cstddef>

#include <boost/container/static_vector.hpp>

#include "platform/base/ids.h"
#include "sales/inventory/seat_wish.h"

namespace chepiao {

// A party of more than kTogetherMax gets a run of seats, whatever its wish.
constexpr auto kPartyMax = std::size_t{64};

using chosen_seats = boost::container::static_vector<seat_index, kPartyMax>;

// People who travel together, in order.
struct party {
  std::size_t size = 1;  // 1 to kPartyMax
  seat_wish wish{};
  std::bitset<kPartyMax> needs_company{};  // who may not sit without an adult of the party

  std::size_t children() const { return needs_company.count(); }
  std::size_t adults() const { return size - children(); }
  // Whether there are both, so that somebody can keep company.
  bool is_family() const { return children() > 0 && adults() > 0; }
};

}  // namespace chepiao
