#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <tuple>
#include <utility>
#include <vector>

#include "platform/base/ids.h"

namespace chepiao {

// The taken segment ranges of one departure's seats, in about 30 bytes each. A look-up scans the
// seat numbers, of which a train has a few thousand at most.
class seat_uses {
 public:
  struct use {
    place_class_id place_class{};
    std::uint8_t ticket = 0;
    seat_index seat{};
    stop_index from{};
    stop_index to{};
    order_id order;  // {} for a blocked seat

    ticket_id by() const { return {.order = order, .index = ticket}; }
  };

  std::vector<use> const& all() const { return uses_; }  // in no particular order
  bool empty() const { return uses_.empty(); }

  // `Place` has a place_class, a seat, and from and to.
  template <typename Place>
  void add(Place const& place, ticket_id by) {
    if (uses_.size() == uses_.capacity()) {
      uses_.reserve(uses_.size() * 5 / 4 + 4);
      seats_.reserve(uses_.capacity());
    }
    seats_.push_back(place.seat);
    uses_.push_back({place.place_class, by.index, place.seat, place.from, place.to, by.order});
  }

  // The tickets that have the seat on any of the same segments.
  template <typename Place>
  std::vector<ticket_id> overlapping(Place const& place) const {
    auto found = std::vector<ticket_id>{};
    for (auto i = next_use_of(place.seat, 0); i < uses_.size();
         i = next_use_of(place.seat, i + 1)) {
      auto const& other = uses_[i];
      if (other.place_class == place.place_class && other.from < place.to &&
          place.from < other.to) {
        found.push_back(other.by());
      }
    }
    return found;
  }

  // Removes the ticket's uses of the seat, and returns their number.
  std::size_t remove(place_class_id place_class, seat_index seat, ticket_id by) {
    auto const before = uses_.size();
    for (auto i = next_use_of(seat, 0); i < uses_.size(); i = next_use_of(seat, i)) {
      if (uses_[i].place_class != place_class || uses_[i].by() != by) {
        ++i;
        continue;
      }
      uses_[i] = uses_.back();
      uses_.pop_back();
      seats_[i] = seats_.back();
      seats_.pop_back();
    }
    if (uses_.empty()) {
      *this = {};
    }
    return before - uses_.size();
  }

  static auto members(auto& self) {
    auto& [seats, uses] = self;
    return std::tie(seats, uses);
  }

 private:
  // The size, if there is none from `first` on.
  std::size_t next_use_of(seat_index seat, std::size_t first) const {
    auto const begin = seats_.begin();
    return static_cast<std::size_t>(
        std::find(begin + static_cast<std::ptrdiff_t>(first), seats_.end(), seat) - begin);
  }

  std::vector<seat_index> seats_;  // of uses_, for a fast scan
  std::vector<use> uses_;
};

}  // namespace chepiao
