#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace chepiao {

// A hash index of slots whose keys are stored in the slots themselves. `hash_of(slot)` gives the
// hash of the key in a slot; hashes must be well mixed in all their bits.
//
// Linear probing, at most seven eighths full. The bits of a cell that the slot does not need hold
// bits of the hash, so that a key is rarely compared with another. The index consists of shards
// that grow and shrink one at a time, which bounds both the pause and the extra memory of a resize.
template <typename Cell>
class basic_slot_index {
 public:
  static constexpr auto kNone = ~std::uint32_t{0};

  // The slot for which `matches(slot)` holds, among those of this hash; kNone when there is none.
  template <typename Matches>
  std::uint32_t find(std::uint64_t hash, Matches const& matches) const {
    auto const& in = shards_[shard_of(hash)];
    if (in.size == 0) {
      return kNone;
    }
    auto const tag = tag_of(hash);
    for (auto at = in.home(hash); in.cells[at] != kEmpty; at = in.next(at)) {
      if ((in.cells[at] ^ tag) <= in.slot_mask && matches(in.slot_in(in.cells[at]))) {
        return in.slot_in(in.cells[at]);
      }
    }
    return kNone;
  }

  // Starts to load the cells that find() or insert() will read.
  void prefetch(std::uint64_t hash) const {
    if (auto const& in = shards_[shard_of(hash)]; !in.cells.empty()) {
      auto const at = in.home(hash);
      __builtin_prefetch(&in.cells[at]);
      __builtin_prefetch(&in.cells[std::min(at + 8, in.cells.size() - 1)]);
      asm volatile("");  // gcc drops the calls of a function that only prefetches
    }
  }

  // Makes room for about so many. Requires that the index is empty.
  void reserve(std::size_t entries) {
    if (auto const cells = entries / kShards * 10 / 7; cells > kCellsMin) {
      for (auto& each : shards_) {
        each.cells.assign(cells, kEmpty);
        each.slot_mask |= kNone >> std::countl_zero(static_cast<std::uint32_t>(entries));
      }
    }
  }

  // Requires that the slot is not in the index.
  template <typename HashOf>
  void insert(std::uint32_t slot, HashOf const& hash_of) {
    auto const hash = hash_of(slot);
    auto& in = shards_[shard_of(hash)];
    if ((in.size + std::size_t{1}) * 8 > in.cells.size() * 7) [[unlikely]] {
      // Shards start with different sizes, so that they do not all grow at the same time.
      resize(in, std::max(kCellsMin + shard_of(hash) % 6, in.cells.size() * 11 / 8), hash_of);
    }
    if (slot >= in.slot_mask) [[unlikely]] {
      in.widen_for(slot);
    }
    in.place((tag_of(hash) & ~Cell{in.slot_mask}) | (slot + 1), hash);
    ++in.size;
  }

  // Requires that the slot is in the index.
  template <typename HashOf>
  void erase(std::uint32_t slot, HashOf const& hash_of) {
    auto const hash = hash_of(slot);
    auto& in = shards_[shard_of(hash)];
    auto hole = in.home(hash);
    while (in.slot_in(in.cells[hole]) != slot) {
      hole = in.next(hole);
    }
    // Close the gap, so that no probe stops too early: move back whatever may stand in the hole.
    for (auto at = in.next(hole); in.cells[at] != kEmpty; at = in.next(at)) {
      auto const wanted = in.home(hash_in(in, in.cells[at], hash_of));
      if (in.distance(wanted, at) >= in.distance(hole, at)) {
        in.cells[hole] = in.cells[at];
        hole = at;
      }
    }
    in.cells[hole] = kEmpty;
    --in.size;
    if (in.size < in.cells.size() / 4 && in.cells.size() > 2 * kCellsMin) {
      resize(in, in.cells.size() / 2, hash_of);
    }
  }

  std::size_t size() const {
    auto sum = std::size_t{0};
    for (auto const& each : shards_) {
      sum += each.size;
    }
    return sum;
  }
  std::size_t memory_bytes() const {
    auto sum = sizeof *this;
    for (auto const& each : shards_) {
      sum += each.cells.capacity() * sizeof(Cell);
    }
    return sum;
  }

 private:
  static constexpr auto kIsWide = sizeof(Cell) == sizeof(std::uint64_t);
  static constexpr auto kShards = std::size_t{64};
  static constexpr auto kCellsMin = std::size_t{16};
  static constexpr auto kEmpty = Cell{0};

  struct shard {
    std::vector<Cell> cells;
    std::uint32_t size = 0;
    // The bits of a cell that hold its slot plus one.
    std::uint32_t slot_mask = kIsWide ? kNone : 0xFFU;

    std::size_t home(std::uint64_t hash) const { return (hash & kNone) * cells.size() >> 32U; }
    std::size_t next(std::size_t at) const { return at + 1 == cells.size() ? 0 : at + 1; }
    std::size_t distance(std::size_t from, std::size_t to) const {
      return to >= from ? to - from : to + cells.size() - from;
    }
    std::uint32_t slot_in(Cell cell) const {
      return static_cast<std::uint32_t>(cell & slot_mask) - 1;
    }
    void place(Cell cell, std::uint64_t hash) {
      auto at = home(hash);
      while (cells[at] != kEmpty) {
        at = next(at);
      }
      cells[at] = cell;
    }
    void widen_for(std::uint32_t slot) {
      auto const wider = kNone >> std::countl_zero(slot + 1);
      for (auto& cell : cells) {
        cell &= ~Cell{wider ^ slot_mask};
      }
      slot_mask = wider;
    }
  };

  // The top 6 bits of a hash choose the shard, and the low 32 the home. A narrow cell keeps bits
  // from between those; a wide one keeps the low 32, and so can move without its key.
  static std::size_t shard_of(std::uint64_t hash) { return hash >> 58U; }
  static Cell tag_of(std::uint64_t hash) {
    return static_cast<Cell>(kIsWide ? hash << 32U : hash >> 26U);
  }
  template <typename HashOf>
  static std::uint32_t hash_in(shard const& in, Cell cell, HashOf const& hash_of) {
    return static_cast<std::uint32_t>(kIsWide ? std::uint64_t{cell} >> 32U
                                              : hash_of(in.slot_in(cell)));
  }

  template <typename HashOf>
  [[gnu::noinline]] static void resize(shard& in, std::size_t cells, HashOf const& hash_of) {
    auto old = std::exchange(in.cells, std::vector<Cell>(cells));
    // Separate loops without unpredictable branches let the cache misses on the keys overlap.
    auto used = std::size_t{0};
    for (auto const cell : old) {
      old[used] = cell;
      used += cell != kEmpty ? 1 : 0;
    }
    auto hashes = std::vector<std::uint32_t>(used);
    for (auto i = std::size_t{0}; i < used; ++i) {
      hashes[i] = hash_in(in, old[i], hash_of);
    }
    for (auto i = std::size_t{0}; i < used; ++i) {
      in.place(old[i], hashes[i]);
    }
  }

  std::array<shard, kShards> shards_;
};

// About 5.4 bytes an entry, for slots that are counted from zero.
using slot_index = basic_slot_index<std::uint32_t>;
// Twice that, for slots of any magnitude. Resizing and erasing read no other keys.
using wide_slot_index = basic_slot_index<std::uint64_t>;

// Spreads a number over all 64 bits.
constexpr std::uint64_t mixed(std::uint64_t value) {
  value = (value ^ (value >> 32U)) * 0xD6E8FEB86659FD93ULL;
  value = (value ^ (value >> 32U)) * 0xD6E8FEB86659FD93ULL;
  return value ^ (value >> 32U);
}

}  // namespace chepiao
