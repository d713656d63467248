#pragma once

#include <string>

#include "catalog/timetable/zone_time.h"
#include "platform/runtime/cron.h"

namespace chepiao::api::cloud {

// The clocks of the world, as this machine's zone table has them.
class machine_zones final : public bureau::time_zones {
 public:
  std::optional<seconds> offset(std::string_view zone, instant at) const override {
    auto const* const known = find_zone(std::string{zone});
    return known == nullptr ? std::nullopt : std::optional{utc_offset_at(*known, at)};
  }
};

}  // namespace chepiao::api::cloud
