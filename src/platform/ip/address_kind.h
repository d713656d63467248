#pragma once

#include <cstdint>
#include <string_view>

#include "platform/ip/ip_address.h"

namespace chepiao::outbound {

// What an address is for, by IANA's registries of special-purpose addresses (RFC 6890).
enum class address_kind : std::uint8_t {
  open,           // anybody's, on the internet
  loopback,       // this machine
  inside,         // private networks
  link_local,     // this cable
  shared,         // behind a carrier's translation (RFC 6598)
  metadata,       // where a cloud tells its machines their secrets
  translated,     // an IPv4 address in the clothes of IPv6, which may be any of the above
  documentation,  // nobody's
  multicast,
  reserved,
};

address_kind kind_of(ip_address const&);

// Whether it is "localhost" or a loopback address.
bool is_loopback_host(std::string_view);

}  // namespace chepiao::outbound
