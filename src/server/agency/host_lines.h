#pragma once

#include <functional>
#include <string>

#include "platform/http_server/talk.h"

namespace chepiao::api {

struct agency_cloud;

// The host's desk for a server of lines: a command is typed, its screen is answered, and a line
// like "# ok" ends it. The first line signs in: docs/agencies/host-commands.md.
std::function<http::talk(std::string const& peer)> host_lines(agency_cloud&);

}  // namespace chepiao::api
