#include "platform/journal/last_row_by.h"

namespace chepiao::journal {
namespace {

position row_at(log& rows, std::uint64_t seq) {
  auto const found = rows.find(seq);
  if (!found) {
    throw corrupt_journal{seq, "the row is missing"};
  }
  return *found;
}

// The last row after `low`, up to `high`, of those at the beginning that match; else `low`.
std::uint64_t last_matching(log& rows, std::uint64_t low, std::uint64_t high, auto const& matches) {
  while (low < high) {
    auto const middle = high - (high - low) / 2;
    if (matches(row_at(rows, middle))) {
      low = middle;
    } else {
      high = middle - 1;
    }
  }
  return low;
}

}  // namespace

// Log time never falls within an epoch, so each can be bisected.
std::uint64_t last_row_by(log& rows, instant time) {
  for (auto last = rows.end().seq; last > 0;) {
    auto const epoch = row_at(rows, last).epoch;
    auto const before =
        last_matching(rows, 0, last, [&](position const& each) { return each.epoch < epoch; });
    auto const found =
        last_matching(rows, before, last, [&](position const& each) { return each.at <= time; });
    if (found > before) return found;
    last = before;
  }
  return 0;
}

}  // namespace chepiao::journal
