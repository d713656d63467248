#include "platform/ip/ip_address.h"

#include <algorithm>
#include <cstddef>
#include <span>

#include <arpa/inet.h>
#include <netinet/in.h>

#include "platform/text/scan.h"

namespace chepiao {
namespace {

int bits_of(ip_address const& address) {
  return address.is_v4 ? 32 : 128;
}

}  // namespace

std::optional<ip_address> ip_address_in(std::string_view text) {
  auto terminated =
      std::array<char, INET6_ADDRSTRLEN>{};  // no allocation: every request comes here
  if (text.size() >= terminated.size() || text.contains('\0')) {
    return std::nullopt;
  }
  std::ranges::copy(text, terminated.begin());
  auto out = ip_address{.is_v4 = !text.contains(':')};
  auto const is_address =
      ::inet_pton(out.is_v4 ? AF_INET : AF_INET6, terminated.data(), &out.bytes) == 1;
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
  auto const bits = slash == std::string_view::npos ? bits_of(*first)
                                                    : parse_non_negative(text.substr(slash + 1));
  if (!bits || *bits > bits_of(*first)) {
    return std::nullopt;
  }
  return ip_network{.first = *first, .bits = *bits};
}

ip_address to_v6(ip_address const& address) {
  if (!address.is_v4) {
    return address;
  }
  auto out = kV4Mapped.first;
  std::copy_n(address.bytes.begin(), 4, out.bytes.end() - 4);
  return out;
}

ip_network to_v6(ip_network const& network) {
  return {.first = to_v6(network.first),
          .bits = network.bits + (network.first.is_v4 ? kV4Mapped.bits : 0)};
}

std::uint64_t subscriber_of(std::string_view text) {
  auto const address = to_v6(ip_address_in(text).value_or(ip_address{}));
  auto out = std::uint64_t{0};
  for (auto const byte : std::span{address.bytes}.subspan(kV4Mapped.contains(address) ? 8 : 0, 8)) {
    out = (out << 8U) | byte;
  }
  return out;
}

}  // namespace chepiao
