#pragma once

#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "platform/http_client/egress_rules.h"

// Checks of a callback URL against the server's egress rules. Host names are not resolved here: a
// lookup can take seconds, and one that fails now may succeed when the callback is sent.

namespace chepiao::agency {

// The flags of `chepiao serve` that would allow the URL, such as "--callback-port 9000". Empty if
// it needs none, or if no flag would help.
std::string flags_to_allow(outbound::egress_rules const&, std::string const& url);

// An empty URL passes. Refusals, naming `field`: invalid_field, address_not_allowed.
result<void> check_callback_address(outbound::egress_rules const&,
                                    std::string const& url,
                                    std::string_view field);

}  // namespace chepiao::agency
