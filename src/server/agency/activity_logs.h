#pragma once

#include "server/agency/native.h"

// Handlers of the three logs of the agency console, each limited to what the caller may see.

namespace chepiao::api::cloud {

result<told> list_api_calls(asking const&);
result<told> list_operations(asking const&);
result<told> list_terminal_events(asking const&);

}  // namespace chepiao::api::cloud
