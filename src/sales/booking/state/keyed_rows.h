#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "platform/base/check.h"
#include "platform/base/deferred_bytes.h"
#include "sales/booking/state/hashes.h"
#include "sales/booking/state/packed_row.h"
#include "sales/booking/state/slot_index.h"
#include "sales/booking/state/slot_pool.h"

namespace chepiao {

// A hash map that a snapshot reads from a copy-on-write view. Rows never move. It is saved in the
// order of its keys, so its slots are not part of the state.
template <typename Key, typename Row>
class keyed_rows {
 public:
  static constexpr auto kNone = slot_index::kNone;

  std::uint32_t slot_of(Key key) const {
    return index_.find(hash_of(key), [&](std::uint32_t slot) { return key_at(slot) == key; });
  }
  Key key_at(std::uint32_t slot) const { return entry_at(*this, slot).first; }
  Row const& operator[](std::uint32_t slot) const { return entry_at(*this, slot).second; }
  Row& operator[](std::uint32_t slot) { return entry_at(*this, slot).second; }
  std::size_t size() const { return rows_.size(); }

  // CHECKs that the key is new.
  std::uint32_t add(Key key, Row row) {
    CHECK(slot_of(key) == kNone);
    auto const slot = rows_.add(std::pair{key, std::move(row)});
    index_.insert(slot, key_hash());
    return slot;
  }
  void remove(std::uint32_t slot) {
    index_.erase(slot, key_hash());
    rows_.remove(slot);
  }

  // Calls visit(slot) for every row.
  void visit(auto const& visit) const {
    for (auto slot = std::uint32_t{0}; slot < rows_.slots(); ++slot) {
      if (rows_[slot]) {
        visit(slot);
      }
    }
  }

  // The number of rows for which is_saved(row) holds, then put(out, key, row) of each. Whoever
  // reads the bytes does the sorting.
  template <typename IsSaved, typename Put>
  byte_producer producer(IsSaved is_saved, Put put) const {
    return [rows = rows_.freeze(), is_saved, put](byte_sink const& sink) {
      auto const listed = sorted(rows, is_saved);
      auto head = byte_writer{};
      head.put(static_cast<std::uint32_t>(listed.size()));
      sink(head.bytes());
      rows_in_pieces(listed.size(), [&](byte_writer& out, std::size_t first, std::size_t last) {
        auto cursor = typename frozen::cursor{rows};
        for (auto i = first; i < last; ++i) {
          put(out, listed[i].first, cursor[listed[i].second]->second);
        }
      })(sink);
    };
  }

 private:
  static constexpr auto kChunk = std::size_t{128};  // copying one allocates for each row
  using entry = std::optional<std::pair<Key, Row>>;
  using frozen = typename chunked<entry, kChunk, true>::frozen;

  static auto& entry_at(auto& self, std::uint32_t slot) {
    auto& found = self.rows_[slot];
    CHECK(found.has_value());
    return *found;
  }

  static std::vector<std::pair<Key, std::uint32_t>> sorted(frozen const& rows,
                                                           auto const& is_saved) {
    auto out = std::vector<std::pair<Key, std::uint32_t>>{};
    {
      auto cursor = typename frozen::cursor{rows};
      for (auto slot = std::uint32_t{0}; slot < rows.size(); ++slot) {
        if (auto const& each = cursor[slot]; each && is_saved(each->second)) {
          out.emplace_back(each->first, slot);
        }
      }
    }  // the cursor holds a lock
    std::ranges::sort(out);
    return out;
  }

  auto key_hash() const {
    return [this](std::uint32_t slot) { return hash_of(key_at(slot)); };
  }

  slot_pool<entry, kChunk, true> rows_;
  slot_index index_;
};

}  // namespace chepiao
