#pragma once

#include <optional>
#include <string_view>

namespace chepiao {

// What to do about a finding or an unusable feed, in English and Chinese.
struct import_remedy {
  std::string_view en;
  std::string_view zh;
};

// The remedy for a finding's reason or an unusable_feed's code; nothing when none is needed.
std::optional<import_remedy> remedy_for(std::string_view code);

}  // namespace chepiao
