#pragma once

#include <cstdint>

#include "platform/base/instant.h"
#include "retail/waiting_room/fact.h"
#include "retail/waiting_room/waiting_line.h"

namespace chepiao {

// When somebody who waits should ask again: all together at most some thousand times a second,
// each at another moment, and those sooner whose turn is near.
milliseconds next_question(
    sale_plan const&, line_figures const&, std::uint32_t ahead, entrant who, instant now);

}  // namespace chepiao
