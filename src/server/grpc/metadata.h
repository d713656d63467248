#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/result.h"
#include "platform/http_server/server.h"

// The mapping between what gRPC knows about a call and the headers and peer of an HTTP request.

namespace chepiao::api::rpc {

using metadata = std::vector<std::pair<std::string, std::string>>;  // names in lower case

// The entries that routes read as headers. Refuses one that is not printable ASCII, or is repeated
// although it is no list.
result<metadata> request_headers(metadata);

// The headers that mean something to a gRPC client.
metadata response_metadata(http::response const&);

// The address in one of gRPC's peer names, such as "ipv4:192.0.2.1:80" or "ipv6:%5B::1%5D:80".
std::string peer_address(std::string_view);

}  // namespace chepiao::api::rpc
