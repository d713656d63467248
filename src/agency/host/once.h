#pragma once

#include <optional>
#include <string_view>

#include "agency/host/pnr.h"
#include "agency/host/turn.h"

namespace chepiao::host {

// How the office asks for something once: the name of a command to the core.
digest128 id_of(turn const&, std::string_view name);

// Before something is done to a booking under the session's key. Whoever lost the answer asks again
// when no booking is at hand any more, and means this one. Nothing without a key.
void note_done(turn const&, std::string_view verb, pnr const&);
std::optional<pnr> done_before(turn const&, std::string_view verb);

}  // namespace chepiao::host
