#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "platform/journal/journal.h"

namespace chepiao::app {

// Copies the rows up to `last` into an empty log, which checks their chain, and checks the chain of
// the copy again. Throws journal::corrupt_journal and what the logs throw.
template <typename Log>
void copy_journal_rows(journal::log& from, Log& to, std::uint64_t last) {
  constexpr auto kBatchBytes = std::size_t{4} << 20U;
  while (to.end().seq < last) {
    auto rows = from.some_after(to.end().seq, kBatchBytes);
    std::erase_if(rows, [&](journal::row const& each) { return each.seq > last; });
    if (rows.empty()) {
      throw journal::corrupt_journal{to.end().seq + 1, "the row is missing"};
    }
    to.adopt(rows);
  }
  to.read_after(0, [](journal::row const&) {});
}

}  // namespace chepiao::app
