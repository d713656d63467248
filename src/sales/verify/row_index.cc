#include "sales/verify/row_index.h"

#include <utility>

namespace chepiao {

std::uint32_t row_index::hash_of(std::uint64_t high, std::uint64_t low) {
  auto const scramble = [](std::uint64_t bits) {
    return (bits ^ bits >> 31U) * 0xBF58476D1CE4E5B9ULL;
  };
  return static_cast<std::uint32_t>(scramble(scramble(scramble(high) ^ low)) >> 32U) | 1U;
}

void row_index::place(cell added) {
  auto at = home(added.hash);
  while (cells_[at].hash != kEmpty) {
    at = next(at);
  }
  cells_[at] = added;
}

void row_index::insert(std::uint64_t high, std::uint64_t low, std::uint32_t row) {
  if (++size_ * 5 > cells_.size() * 4) {
    for (auto const each : std::exchange(cells_, std::vector<cell>(cells_.size() * 3 / 2))) {
      if (each.hash != kEmpty) {
        place(each);
      }
    }
  }
  place({.hash = hash_of(high, low), .row = row});
}

void row_index::erase(std::uint64_t high, std::uint64_t low, std::uint32_t row) {
  auto const hash = hash_of(high, low);
  auto at = home(hash);
  while (cells_[at].hash != hash || cells_[at].row != row) {
    at = next(at);
  }
  cells_[at] = {};
  --size_;
  // The rest of the run may have probed past this cell.
  for (at = next(at); cells_[at].hash != kEmpty; at = next(at)) {
    place(std::exchange(cells_[at], {}));
  }
}

}  // namespace chepiao
