#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

namespace chepiao {

// An address of the Internet: 16 bytes, an IPv4 one as ::ffff:a.b.c.d.
struct net_address {
  std::array<std::byte, 16> bytes{};

  // What one subscriber has: the whole of an IPv4 address, the first 64 bits of an IPv6 one.
  std::uint64_t subscriber() const;
  friend bool operator==(net_address const&, net_address const&) = default;
};

// "192.0.2.1", "2001:db8::1"; nothing for anything else, also not with a port, zone or space.
std::optional<net_address> parse_net_address(std::string_view);

// The proxies in front of this server that may say for whom they ask.
class trusted_proxies {
 public:
  trusted_proxies() = default;
  // "10.0.0.1", "10.0.0.0/8", "fd00::/8". Throws std::invalid_argument.
  explicit trusted_proxies(std::span<std::string const> ranges);

  bool empty() const { return ranges_.empty(); }

  // Who asks: `peer`, unless it is one of these. Then whom it names last in X-Forwarded-For
  // (`forwarded`: the values of these headers, in order), and so on while that is one of these,
  // too. What is no address ends the search: nobody who is trusted wrote it. The result refers to
  // the arguments.
  std::string_view client_of(std::string_view peer,
                             std::span<std::string_view const> forwarded) const;

 private:
  struct range {
    net_address start;
    int bits = 128;
  };

  static range parse(std::string_view);
  bool contains(net_address const&) const;

  std::vector<range> ranges_;
};

}  // namespace chepiao
