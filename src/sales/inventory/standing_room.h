#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "sales/inventory/stretch.h"

namespace chepiao {

// People standing in one class: on each segment at most `cap` at once. Who stands has no place of
// their own, so that a stretch has room as long as its fullest segment has. Private to this room.
class standing_room {
 public:
  standing_room(std::uint16_t segments, std::uint16_t cap) : cap_{cap}, free_(segments, cap) {}

  std::uint16_t cap() const { return cap_; }
  // How many more may stand on all of the stretch.
  std::uint16_t free(stretch) const;
  std::span<std::uint16_t const> free_by_segment() const { return free_; }

  // CHECK that there is room for so many (that so many stand) on every segment of the stretch.
  void take(stretch, std::uint16_t people);
  void give(stretch, std::uint16_t people);

  std::size_t memory_bytes() const;

 private:
  std::span<std::uint16_t const> of(stretch) const;

  std::uint16_t cap_;
  std::vector<std::uint16_t> free_;  // by segment
};

}  // namespace chepiao
