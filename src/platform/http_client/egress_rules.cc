#include "platform/http_client/egress_rules.h"

#include <algorithm>

#include "platform/ip/address_kind.h"

namespace chepiao::outbound {

bool allows(egress_rules const& rules, destination const& to) {
  return rules.anywhere || ((to.scheme == "https" || to.scheme == "http") &&
                            std::ranges::count(rules.ports, to.port) > 0);
}

bool allows(egress_rules const& rules, ip_address const& address) {
  if (rules.anywhere) {
    return true;
  }
  auto const kind = kind_of(address);
  return kind == address_kind::open ||
         (kind != address_kind::metadata &&
          std::ranges::any_of(rules.networks,
                              [&](ip_network const& n) { return n.contains(address); }));
}

bool allows(egress_rules const& rules, std::vector<ip_address> const& addresses) {
  return std::ranges::all_of(addresses,
                             [&](ip_address const& address) { return allows(rules, address); });
}

}  // namespace chepiao::outbound
