#pragma once

#include <cstdint>

#include "platform/journal/journal.h"

namespace chepiao::journal {

// The last row at or before a time; 0 if all are later. Throws corrupt_journal.
std::uint64_t last_row_by(log&, instant);

}  // namespace chepiao::journal
