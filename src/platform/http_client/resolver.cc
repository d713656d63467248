#include "platform/http_client/resolver.h"

#include <algorithm>
#include <chrono>
#include <memory>

#include <netdb.h>
#include <sys/socket.h>

namespace chepiao::outbound {
namespace {

// The C library has no cache, so a burst of payments would otherwise make a DNS query for each.
constexpr auto kLookupLifetime = std::chrono::seconds{1};

struct recent_lookup {
  std::string host;
  std::vector<ip_address> addresses;
  std::chrono::steady_clock::time_point expires;
};

struct free_addresses {
  void operator()(addrinfo* list) const { ::freeaddrinfo(list); }
};

std::vector<ip_address> query_system(std::string const& host) {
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

}  // namespace

std::vector<ip_address> system_resolver::addresses_of(std::string const& host) {
  thread_local auto last = recent_lookup{};
  auto const now = std::chrono::steady_clock::now();
  if (last.host != host || last.addresses.empty() || now >= last.expires) {
    last = {.host = host, .addresses = query_system(host), .expires = now + kLookupLifetime};
  }
  return last.addresses;
}

}  // namespace chepiao::outbound
