#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "agency/dispatch/ids.h"

namespace chepiao::offices {

// "-12.3400": four digits behind the point.
std::string to_text(agency::fine_units);
// "12", "0.35", "-12.3400": nothing for anything else, or for more than kAmountMax either way.
std::optional<agency::fine_units> amount_in(std::string_view);

}  // namespace chepiao::offices
