#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <tuple>
#include <vector>

namespace chepiao {

// A hash index of row numbers, in about 12 bytes a row. The keys are in the rows. It is separate
// from the engine's index so that the audit shares no code with the engine.
class row_index {
 public:
  // The row of this 128-bit key: the one for which `has_key(row)` holds.
  template <typename HasKey>
  std::optional<std::uint32_t> find(std::uint64_t high,
                                    std::uint64_t low,
                                    HasKey const& has_key) const {
    auto const hash = hash_of(high, low);
    for (auto at = home(hash); cells_[at].hash != kEmpty; at = next(at)) {
      if (cells_[at].hash == hash && has_key(cells_[at].row)) {
        return cells_[at].row;
      }
    }
    return std::nullopt;
  }
  void insert(std::uint64_t high, std::uint64_t low, std::uint32_t row);
  void erase(std::uint64_t high, std::uint64_t low, std::uint32_t row);  // which must be there

  static auto members(auto& self) {
    auto& [cells, size] = self;
    return std::tie(cells, size);
  }

 private:
  static constexpr auto kEmpty = std::uint32_t{0};
  struct cell {
    std::uint32_t hash = kEmpty;
    std::uint32_t row = 0;
  };

  static std::uint32_t hash_of(std::uint64_t high, std::uint64_t low);  // never kEmpty
  std::size_t home(std::uint32_t hash) const { return hash * cells_.size() >> 32U; }
  std::size_t next(std::size_t at) const { return at + 1 == cells_.size() ? 0 : at + 1; }
  void place(cell);

  std::vector<cell> cells_ = std::vector<cell>(16);
  std::size_t size_ = 0;
};

}  // namespace chepiao
