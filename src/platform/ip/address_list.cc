#include "platform/ip/address_list.h"

#include <algorithm>
#include <charconv>

#include <arpa/inet.h>

namespace chepiao::signing {
namespace {

using address = std::array<std::uint8_t, 16>;

constexpr auto kV4Bits = 96U;  // of ::ffff:0:0/96, where the addresses of IPv4 are

std::optional<address> address_in(std::string_view text) {
  auto const name = std::string{text};
  auto out = address{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xFF, 0xFF};
  auto const is_v4 = !text.contains(':');
  auto const is_address =
      !text.contains('\0') && ::inet_pton(is_v4 ? AF_INET : AF_INET6, name.c_str(),
                                          is_v4 ? out.data() + 12 : out.data()) == 1;
  return is_address ? std::optional{out} : std::nullopt;
}

bool begin_alike(address const& a, address const& b, unsigned bits) {
  auto const whole = bits / 8;
  auto const rest = bits % 8;
  return std::equal(a.begin(), a.begin() + whole, b.begin()) &&
         (rest == 0 || (a.at(whole) ^ b.at(whole)) >> (8 - rest) == 0);
}

bool is_v4(address const& a) {
  return begin_alike(a, {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xFF, 0xFF}, kV4Bits);
}

}  // namespace

std::optional<address_list::network> address_list::network_in(std::string_view text) {
  auto const slash = text.find('/');
  auto const first = address_in(text.substr(0, slash));
  if (!first) {
    return std::nullopt;
  }
  auto const before = text.contains(':') ? 0U : kV4Bits;
  auto out = network{.first = *first, .bits = 128};
  if (slash == std::string_view::npos) {
    return out;
  }
  auto const digits = text.substr(slash + 1);
  auto const [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), out.bits);
  if (error != std::errc{} || end != digits.data() + digits.size() || out.bits > 128 - before) {
    return std::nullopt;
  }
  out.bits += before;
  return out;
}

std::optional<address_list> address_list::parse(std::span<std::string const> texts) {
  auto out = address_list{};
  if (texts.size() > kNetworksMax) {
    return std::nullopt;
  }
  for (auto const& text : texts) {
    auto const network = network_in(text);
    if (!network) {
      return std::nullopt;
    }
    out.texts_.push_back(text);
    out.networks_.push_back(*network);
  }
  return out;
}

bool address_list::allows(std::string_view text) const {
  if (networks_.empty()) {
    return true;
  }
  auto const from = address_in(text);
  return from && std::ranges::any_of(networks_, [&](network const& each) {
           return begin_alike(*from, each.first, each.bits) &&
                  (each.bits >= kV4Bits || !is_v4(*from));
         });
}

}  // namespace chepiao::signing
