#pragma once

#include <string_view>

#include "agency/host/turn.h"

namespace chepiao::host {

// Pays what is due for an order of the PNR's booking, once under the session's key: from the hold
// of the task that the typist is working on, or else from the office's balance.
result<reply> pay_for(turn const&, pnr const&, order_view const&, std::string_view verb);

}  // namespace chepiao::host
