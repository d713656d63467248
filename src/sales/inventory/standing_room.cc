#include "sales/inventory/standing_room.h"

#include <algorithm>
#include <utility>

#include "platform/base/check.h"

namespace chepiao {

std::span<std::uint16_t const> standing_room::of(stretch s) const {
  CHECK(s.from < s.to && std::to_underlying(s.to) <= free_.size());
  return std::span{free_}.subspan(
      std::to_underlying(s.from),
      static_cast<std::size_t>(std::to_underlying(s.to) - std::to_underlying(s.from)));
}

std::uint16_t standing_room::free(stretch s) const {
  return *std::ranges::min_element(of(s));
}

void standing_room::take(stretch s, std::uint16_t people) {
  CHECK(people <= free(s));
  for (auto i = std::to_underlying(s.from); i < std::to_underlying(s.to); ++i) {
    free_[i] = static_cast<std::uint16_t>(free_[i] - people);
  }
}

void standing_room::give(stretch s, std::uint16_t people) {
  CHECK(*std::ranges::max_element(of(s)) + people <= cap_);
  for (auto i = std::to_underlying(s.from); i < std::to_underlying(s.to); ++i) {
    free_[i] = static_cast<std::uint16_t>(free_[i] + people);
  }
}

std::size_t standing_room::memory_bytes() const {
  return sizeof *this + free_.capacity() * sizeof(std::uint16_t);
}

}  // namespace chepiao
