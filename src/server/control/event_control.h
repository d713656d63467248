#pragma once

#include <string>
#include <string_view>

#include "server/wiring/events_module.h"

// The control socket's side of `chepiao events`: the lines "events" and
// "replay-events DESTINATION SEQ".

namespace chepiao::app {

bool is_event_request(std::string_view line);

// "ok" and a tab before each destination's state, or "failed: " and why.
std::string answer_event_request(events_module const&, std::string_view line);

}  // namespace chepiao::app
