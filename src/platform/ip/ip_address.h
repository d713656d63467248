#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

struct sockaddr;

namespace chepiao::outbound {

struct ip_address {
  std::array<std::uint8_t, 16> bytes{};  // in network order; of IPv4 the first four
  bool is_v4 = false;
  friend bool operator==(ip_address const&, ip_address const&) = default;
};

// "192.0.2.1" or "2001:db8::1": no octal or short forms, no zone.
std::optional<ip_address> ip_address_in(std::string_view);
// Nothing for other families.
std::optional<ip_address> ip_address_in(sockaddr const&);
std::string to_text(ip_address const&);

struct ip_network {
  ip_address first;
  int bits = 0;

  bool contains(ip_address const&) const;
};

// "10.0.0.0/8", "fd12::/16", or a single address.
std::optional<ip_network> ip_network_in(std::string_view);

}  // namespace chepiao::outbound
