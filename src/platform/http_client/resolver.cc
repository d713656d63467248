#include "platform/http_client/resolver.h"

#include <algorithm>
#include <memory>

#include <netdb.h>
#include <sys/socket.h>

namespace chepiao::outbound {
namespace {

struct free_addresses {
  void operator()(addrinfo* list) const { ::freeaddrinfo(list); }
};

}  // namespace

std::vector<ip_address> system_resolver::addresses_of(std::string const& host) {
  auto wanted = addrinfo{};
  wanted.ai_family = AF_UNSPEC;
  wanted.ai_socktype = SOCK_STREAM;
  wanted.ai_flags = AI_ADDRCONFIG;
  auto* found = static_cast<addrinfo*>(nullptr);
  if (::getaddrinfo(host.c_str(), nullptr, &wanted, &found) != 0) {
    return {};
  }
  auto const owned = std::unique_ptr<addrinfo, free_addresses>{found};
  auto out = std::vector<ip_address>{};
  for (auto const* one = found; one != nullptr; one = one->ai_next) {
    auto const address = ip_address_in(*one->ai_addr);
    if (address && std::ranges::count(out, *address) == 0) {
      out.push_back(*address);
    }
  }
  return out;
}

}  // namespace chepiao::outbound
