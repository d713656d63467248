#pragma once

#include <vector>

#include "platform/http_server/server.h"
#include "platform/ip/trusted_proxies.h"

namespace chepiao::app {

// The same endpoints, which see as `peer` whoever asks, also behind one of these proxies.
std::vector<http::route> with_known_clients(std::vector<http::route>, trusted_proxies const&);

}  // namespace chepiao::app
