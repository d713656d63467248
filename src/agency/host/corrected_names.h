#pragma once

#include <string_view>
#include <vector>

#include "agency/host/turn.h"

// The names that the operator's staff have corrected in bookings, which PNRs show in place of those
// that were typed.

namespace chepiao::host {

void apply_corrected_names(turn const&, pnr&);

// The office's PNRs in which a name was corrected to this one.
std::vector<pnr> pnrs_with_corrected_name(turn const&, std::string_view name);

}  // namespace chepiao::host
