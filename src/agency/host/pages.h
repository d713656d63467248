#pragma once

#include <string_view>

#include "agency/host/turn.h"

namespace chepiao::host {

constexpr auto kPageLines = std::size_t{24};

// The page that is on the screen now.
screen screen_of(session_state const&, page const&);
screen screen_of(trouble const&);

// Is it a verb that turns pages: PN, PB, PF, PL, PG?
bool turns_pages(std::string_view verb);
// What it brings on the screen; "PN1" has all on one page. Refusal: no_display.
asked<screen> turned(session_state&, std::string_view verb, std::string_view argument);

}  // namespace chepiao::host
