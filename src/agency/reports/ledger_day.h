#pragma once

#include <chrono>
#include <cstdint>

#include "agency/reports/wording.h"
#include "platform/base/instant.h"

// The days by which the agency ledger keeps its balances (bureau::day_row).

namespace chepiao::reports {

inline std::int32_t ledger_day_of(instant at) {
  auto const day = std::chrono::floor<std::chrono::days>(at + wording{}.utc_offset);
  return static_cast<std::int32_t>(day.time_since_epoch().count());
}

inline instant ledger_day_begin(std::int32_t day) {
  return instant{std::chrono::days{day} - wording{}.utc_offset};
}

}  // namespace chepiao::reports
