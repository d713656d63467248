#include "platform/ip/address_kind.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include "platform/base/check.h"

namespace chepiao::outbound {
namespace {

struct known_network {
  std::string_view name;
  address_kind kind;
};

// The first that fits counts.
constexpr auto kKnown = std::to_array<known_network>({
    {"169.254.169.254", address_kind::metadata},  // most clouds
    {"168.63.129.16", address_kind::metadata},    // Azure
    {"100.100.100.200", address_kind::metadata},  // Alibaba
    {"192.0.0.192", address_kind::metadata},      // Oracle
    {"fd00:ec2::254", address_kind::metadata},    // Amazon
    {"fd20:ce::254", address_kind::metadata},     // Google
    {"0.0.0.0/8", address_kind::loopback},        // Linux takes 0.0.0.0 for itself
    {"10.0.0.0/8", address_kind::inside},
    {"100.64.0.0/10", address_kind::shared},
    {"127.0.0.0/8", address_kind::loopback},
    {"169.254.0.0/16", address_kind::link_local},
    {"172.16.0.0/12", address_kind::inside},
    {"192.0.0.0/24", address_kind::reserved},
    {"192.0.2.0/24", address_kind::documentation},
    {"192.88.99.0/24", address_kind::translated},  // relays of 6to4
    {"192.168.0.0/16", address_kind::inside},
    {"198.18.0.0/15", address_kind::reserved},  // benchmarks
    {"198.51.100.0/24", address_kind::documentation},
    {"203.0.113.0/24", address_kind::documentation},
    {"224.0.0.0/4", address_kind::multicast},
    {"240.0.0.0/4", address_kind::reserved},
    {"::", address_kind::loopback},
    {"::1", address_kind::loopback},
    {"::ffff:0:0/96", address_kind::translated},  // mapped
    {"::/96", address_kind::translated},          // "compatible", long out of use
    {"64:ff9b::/96", address_kind::translated},   // NAT64
    {"64:ff9b:1::/48", address_kind::translated},
    {"2001::/32", address_kind::translated},  // Teredo
    {"2002::/16", address_kind::translated},  // 6to4
    {"2001:db8::/32", address_kind::documentation},
    {"3fff::/20", address_kind::documentation},
    {"2001::/23", address_kind::reserved},  // protocols
    {"fc00::/7", address_kind::inside},
    {"fec0::/10", address_kind::inside},  // site-local, long out of use
    {"fe80::/10", address_kind::link_local},
    {"ff00::/8", address_kind::multicast},
    {"2000::/3", address_kind::open},
    {"::/0", address_kind::reserved},  // nothing else of IPv6 has been given to anybody
    {"0.0.0.0/0", address_kind::open},
});

struct network_of_kind {
  ip_network network;
  address_kind kind;
};

std::vector<network_of_kind> read_known() {
  auto out = std::vector<network_of_kind>{};
  for (auto const& [name, kind] : kKnown) {
    auto const network = ip_network_in(name);
    CHECK(network);
    out.push_back({.network = *network, .kind = kind});
  }
  return out;
}

}  // namespace

address_kind kind_of(ip_address const& address) {
  static auto const known = read_known();
  auto const at =
      std::ranges::find_if(known, [&](auto const& k) { return k.network.contains(address); });
  CHECK(at != known.end());
  return at->kind;
}

bool is_loopback_host(std::string_view host) {
  auto const address = ip_address_in(host);
  return host == "localhost" || (address && kind_of(*address) == address_kind::loopback);
}

}  // namespace chepiao::outbound
