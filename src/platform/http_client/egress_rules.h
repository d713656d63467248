#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "platform/http_client/destination.h"
#include "platform/http_client/resolver.h"
#include "platform/ip/ip_address.h"

namespace chepiao::outbound {

// Where calls may go. As it stands: for addresses that strangers give, which must not lead into the
// operator's network.
struct egress_rules {
  bool anywhere = false;  // for what the operator wrote itself: any host and port
  std::vector<std::uint16_t> ports{80, 443, 8443};
  std::vector<ip_network> networks{};  // allowed though they are inside; never a cloud's metadata
  bool any_port = false;  // and SMTP beside HTTP
};

// For addresses that an administrator enters in the console: also this machine and private
// networks, on any port. Link-local and metadata addresses stay closed.
egress_rules administrator_rules();

bool allows(egress_rules const&, destination const&);  // scheme and port
bool allows(egress_rules const&, ip_address const&);
// None may be forbidden: a name that also leads inside was made for that.
bool allows(egress_rules const&, std::vector<ip_address> const&);

}  // namespace chepiao::outbound
