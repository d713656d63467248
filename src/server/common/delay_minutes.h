#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>

#include "platform/base/instant.h"

// The API's two fields for a delay that may be negative.

namespace chepiao::api {

inline std::int64_t late_minutes(seconds delay) {
  return std::max(delay, seconds{0}) / std::chrono::minutes{1};
}

inline std::optional<std::int64_t> early_minutes(seconds delay) {
  auto const minutes = late_minutes(-delay);
  return minutes > 0 ? std::optional{minutes} : std::nullopt;
}

}  // namespace chepiao::api
