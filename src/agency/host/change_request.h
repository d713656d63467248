#pragma once

#include <string>
#include <variant>

#include "agency/host/turn.h"

// The command for the change that has been entered into a ticketed PNR.

namespace chepiao::host {

using change_request = std::variant<change_tickets, change_extras>;

// Each passenger gives up the segments that OI names, or else those between the new route's ends,
// or else their only one. Refusals: no_segment, which_segment.
asked<change_request> change_request_of(turn const&, draft const&);

// What was entered, without personal data. It stays the same once the change is done.
std::string meaning_of_change(draft const&);

}  // namespace chepiao::host
