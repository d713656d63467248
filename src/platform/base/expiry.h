#pragma once

#include <chrono>
#include <cstdint>
#include <limits>
#include <optional>

#include "platform/base/instant.h"

// The retention period of records, and the batches in which a store deletes older ones.

namespace chepiao {

inline constexpr auto kDefaultRetentionYears = 10;

// Records from before the result have expired. Nothing for 0 years, which keeps them for ever.
// Leap days and time zones never shorten the period.
inline std::optional<instant> retention_cutoff(instant now, int years) {
  return years > 0 ? std::optional<instant>{now - std::chrono::days{366} * years} : std::nullopt;
}

struct expiry_request {
  instant cutoff{};
  std::int64_t after = std::numeric_limits<std::int64_t>::min();  // the last batch's `next`
  std::int64_t limit = 500;                                       // records in this batch
};

struct expiry_result {
  std::int64_t deleted = 0;               // records, without the rows that belong to them
  std::optional<std::int64_t> next = {};  // nothing: this was the last batch
};

}  // namespace chepiao
