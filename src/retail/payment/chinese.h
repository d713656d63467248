#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "platform/base/instant.h"
#include "platform/base/money.h"

// How Chinese providers write amounts and times.

namespace chepiao::payment {

inline constexpr auto kBeijing = seconds{8 * 3600};
inline constexpr auto kYuan = currency{{'C', 'N', 'Y'}};

// "12.34"
std::string to_yuan(minor_units);
// At most two digits after the point, no sign; nothing otherwise.
std::optional<minor_units> from_yuan(std::string_view);

// "2026-11-22 08:00:00", in Beijing.
std::string to_beijing_time(instant);

}  // namespace chepiao::payment
