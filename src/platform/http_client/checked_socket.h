#pragma once

#include "platform/http_client/egress_rules.h"

struct sockaddr;

namespace chepiao::outbound {

// A socket for a connection to this very address, or -1 when the rules forbid it. No other socket
// leaves the program, so whatever a name led to meanwhile does not matter.
int open_checked_socket(egress_rules const&, sockaddr const& to, int type, int protocol);

}  // namespace chepiao::outbound
