#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

struct sockaddr;

namespace chepiao {

// An IPv4 or IPv6 address, in the family it was written in: ::ffff:192.0.2.1 is not 192.0.2.1.
// Code that treats them alike compares the results of to_v6().
struct ip_address {
  std::array<std::uint8_t, 16> bytes{};  // in network order; IPv4 uses the first four
  bool is_v4 = false;
  friend bool operator==(ip_address const&, ip_address const&) = default;
};

// "192.0.2.1" or "2001:db8::1": no octal or short forms, no zone, port or blanks.
std::optional<ip_address> ip_address_in(std::string_view);
// Nothing for other families.
std::optional<ip_address> ip_address_in(sockaddr const&);
std::string to_text(ip_address const&);

// A CIDR range. It contains only addresses of its own family.
struct ip_network {
  ip_address first;  // host bits are ignored
  int bits = 0;

  bool contains(ip_address const&) const;
};

// "10.0.0.0/8", "fd12::/16", or a single address.
std::optional<ip_network> ip_network_in(std::string_view);

// ::ffff:0:0/96, where IPv6 holds the addresses of IPv4.
constexpr auto kV4Mapped =
    ip_network{.first = {.bytes = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xFF, 0xFF}}, .bits = 96};

// Maps IPv4 into kV4Mapped and leaves IPv6 as it is.
ip_address to_v6(ip_address const&);
ip_network to_v6(ip_network const&);

// A key for rate limits that is the same for all addresses of one subscriber: a whole IPv4 address,
// mapped or not, or the first 64 bits of an IPv6 address. 0 if the text is not an address.
std::uint64_t subscriber_of(std::string_view address);

}  // namespace chepiao
