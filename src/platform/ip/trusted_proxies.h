#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "platform/ip/ip_address.h"

namespace chepiao {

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
  std::vector<ip_network> ranges_;  // as IPv6, so ::/0 also holds all of IPv4
};

}  // namespace chepiao
