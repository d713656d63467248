#include "platform/http_client/egress_rules.h"

#include <algorithm>

#include "platform/ip/address_kind.h"

namespace chepiao::outbound {

egress_rules administrator_rules() {
  auto out = egress_rules{.any_port = true};
  for (auto const* const each : {"127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "::1/128", "fc00::/7"}) {
    out.networks.push_back(ip_network_in(each).value());
  }
  return out;
}

bool allows(egress_rules const& rules, destination const& to) {
  if (rules.any_port) {
    return to.scheme == "https" || to.scheme == "http" || to.scheme == "smtps" || to.scheme == "smtp";
  }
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
