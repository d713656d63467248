#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "platform/ip/ip_address.h"

namespace chepiao::signing {

constexpr auto kNetworksMax = std::size_t{64};

// From where somebody may ask: networks and single addresses. An empty list: from everywhere.
// ::ffff:192.0.2.1 is 192.0.2.1; a network of IPv6 holds no address of IPv4.
class address_list {
 public:
  address_list() = default;
  // "192.0.2.0/24", "2001:db8::1". Nothing when one of them is no network, or there are too many.
  static std::optional<address_list> parse(std::span<std::string const>);

  bool allows(std::string_view address) const;
  std::vector<std::string> const& texts() const { return texts_; }
  friend bool operator==(address_list const& a, address_list const& b) {
    return a.texts_ == b.texts_;
  }

 private:
  std::vector<std::string> texts_;
  std::vector<ip_network> networks_;  // as IPv6
};

}  // namespace chepiao::signing
