#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <utility>

#include "agency/dispatch/task_row.h"

namespace chepiao::agency {

// All tasks in memory, by id. Rows never move, and growth costs one chunk. A chunk goes when all of
// its tasks are forgotten.
class task_table {
 public:
  task_row* find(task_id id) { return const_cast<task_row*>(std::as_const(*this).find(id)); }
  task_row const* find(task_id) const;

  // Requires an id above all that were there before.
  task_row& add(task_id);
  void remove(task_id);  // requires that it is there

  std::size_t size() const { return size_; }
  // In order of id.
  template <typename Visit>
  void each(Visit const& visit) const {
    for (auto const& part : chunks_) {
      for (auto i = std::size_t{0}; part != nullptr && i < kChunk; ++i) {
        if (part->rows[i].id() != task_id{}) {
          visit(part->rows[i]);
        }
      }
    }
  }

 private:
  static constexpr auto kChunk = std::size_t{64};
  struct chunk {
    std::array<task_row, kChunk> rows;  // without an id: free
    std::size_t used = 0;
  };

  std::deque<std::unique_ptr<chunk>> chunks_;  // null: all forgotten
  std::uint64_t first_ = 0;                    // the number of the first chunk
  std::size_t size_ = 0;
};

}  // namespace chepiao::agency
