#include "platform/journal/last_row_by.h"

namespace chepiao::journal {

// Log time never falls, so the rows can be bisected.
std::uint64_t last_row_by(log& rows, instant time) {
  auto low = std::uint64_t{0};
  for (auto high = rows.end().seq; low < high;) {
    auto const middle = high - (high - low) / 2;
    auto const found = rows.find(middle);
    if (!found) {
      throw corrupt_journal{middle, "the row is missing"};
    }
    if (found->at <= time) {
      low = middle;
    } else {
      high = middle - 1;
    }
  }
  return low;
}

}  // namespace chepiao::journal
