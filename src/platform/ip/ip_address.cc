#include "platform/ip/ip_address.h"

#include <algorithm>
#include <charconv>
#include <cstddef>

#include <arpa/inet.h>
#include <netinet/in.h>

namespace chepiao::outbound {
namespace {

int bits_of(ip_address const& address) {
  return address.is_v4 ? 32 : 128;
}

}  // namespace

std::optional<ip_address> ip_address_in(std::string_view text) {
  auto const name = std::string{text};
  auto out = ip_address{.is_v4 = !text.contains(':')};
  auto const family = out.is_v4 ? AF_INET : AF_INET6;
  auto const is_address =
      !text.contains('\0') && ::inet_pton(family, name.c_str(), &out.bytes) == 1;
  return is_address ? std::optional{out} : std::nullopt;
}

std::optional<ip_address> ip_address_in(sockaddr const& name) {
  auto out = ip_address{.is_v4 = name.sa_family == AF_INET};
  if (out.is_v4) {
    auto const& v4 = reinterpret_cast<sockaddr_in const&>(name);
    std::copy_n(reinterpret_cast<std::uint8_t const*>(&v4.sin_addr), 4, out.bytes.begin());
    return out;
  }
  if (name.sa_family == AF_INET6) {
    auto const& v6 = reinterpret_cast<sockaddr_in6 const&>(name);
    std::copy_n(reinterpret_cast<std::uint8_t const*>(&v6.sin6_addr), 16, out.bytes.begin());
    return out;
  }
  return std::nullopt;
}

std::string to_text(ip_address const& address) {
  auto text = std::array<char, INET6_ADDRSTRLEN>{};
  ::inet_ntop(address.is_v4 ? AF_INET : AF_INET6, &address.bytes, text.data(), text.size());
  return text.data();
}

bool ip_network::contains(ip_address const& address) const {
  if (address.is_v4 != first.is_v4) {
    return false;
  }
  auto const whole = static_cast<std::size_t>(bits / 8);
  if (!std::equal(first.bytes.begin(), first.bytes.begin() + bits / 8, address.bytes.begin())) {
    return false;
  }
  auto const rest = bits % 8;
  return rest == 0 || (first.bytes.at(whole) ^ address.bytes.at(whole)) >> (8 - rest) == 0;
}

std::optional<ip_network> ip_network_in(std::string_view text) {
  auto const slash = text.find('/');
  auto const first = ip_address_in(text.substr(0, slash));
  if (!first) {
    return std::nullopt;
  }
  auto out = ip_network{.first = *first, .bits = bits_of(*first)};
  if (slash == std::string_view::npos) {
    return out;
  }
  auto const count = text.substr(slash + 1);
  auto const [end, error] = std::from_chars(count.data(), count.data() + count.size(), out.bits);
  auto const is_whole = error == std::errc{} && end == count.data() + count.size();
  return is_whole && out.bits >= 0 && out.bits <= bits_of(*first) ? std::optional{out}
                                                                  : std::nullopt;
}

}  // namespace chepiao::outbound
