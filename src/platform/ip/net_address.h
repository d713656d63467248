#pragma once

#include "platform/ip/trusted_proxies.h"

namespace chepiao {

// Former interface of subscriber_of(), until its last callers have moved.
struct net_address {
  std::uint64_t key = 0;
  std::uint64_t subscriber() const { return key; }
};

inline std::optional<net_address> parse_net_address(std::string_view text) {
  return ip_address_in(text) ? std::optional{net_address{subscriber_of(text)}} : std::nullopt;
}

}  // namespace chepiao
