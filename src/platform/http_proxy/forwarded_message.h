#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/http_server/server.h"

// How a request and its response are rewritten for the hop between two servers.

namespace chepiao::http {

// States the client's address. A forwarder replaces any that the client sent.
inline constexpr auto kForwardedClientHeader = std::string_view{"forwarded-client"};

// Whether its headers can be written. A request made within the process has not been checked.
bool is_forwardable(request const&);
// The path and query, encoded so that parse_target gives them back.
std::string forwarded_target(request const&);
// The end-to-end headers, and the client's address.
std::vector<std::pair<std::string, std::string>> forwarded_headers(request const&);
// All that precedes the body. HEAD becomes GET, because the server that answers the client needs
// the body for its length.
std::string forwarded_head(request const&);

// Adds a header of the upstream's response, unless it concerns only that hop.
void add_relayed_header(response&, std::string_view name, std::string_view value);

}  // namespace chepiao::http
