#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "agency/host/turn.h"

namespace chepiao::host {

// Gives tickets of the booking back at what that costs now, once under the session's key. Nothing
// is told of the cost when it had been done before.
asked<std::optional<quote_view>> give_back(turn const&,
                                           pnr const&,
                                           std::vector<std::uint8_t> tickets,
                                           std::string_view verb);

}  // namespace chepiao::host
