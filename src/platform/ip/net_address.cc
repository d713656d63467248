#include "platform/ip/net_address.h"

#include <algorithm>
#include <charconv>
#include <stdexcept>
#include <string>

#include <arpa/inet.h>

namespace chepiao {
namespace {

constexpr auto kTextMax = std::size_t{INET6_ADDRSTRLEN};

bool is_v4(net_address const& a) {
  constexpr auto kPrefix = std::array{std::byte{0xFF}, std::byte{0xFF}};
  return std::ranges::all_of(std::span{a.bytes}.first(10),
                             [](std::byte b) { return b == std::byte{0}; }) &&
         std::ranges::equal(std::span{a.bytes}.subspan(10, 2), kPrefix);
}

bool begins_alike(net_address const& a, net_address const& b, int bits) {
  auto const whole = static_cast<std::size_t>(bits / 8);
  auto const rest = bits % 8;
  return std::ranges::equal(std::span{a.bytes}.first(whole), std::span{b.bytes}.first(whole)) &&
         (rest == 0 || ((a.bytes[whole] ^ b.bytes[whole]) >> (8 - rest)) == std::byte{0});
}

std::string_view trimmed(std::string_view text) {
  auto const first = text.find_first_not_of(" \t");
  if (first == std::string_view::npos) {
    return {};
  }
  return text.substr(first, text.find_last_not_of(" \t") - first + 1);
}

// Takes the last element of a list with commas off its end.
std::string_view take_last(std::string_view& list) {
  auto const comma = list.rfind(',');
  auto const last = comma == std::string_view::npos ? list : list.substr(comma + 1);
  list = comma == std::string_view::npos ? std::string_view{} : list.substr(0, comma);
  return trimmed(last);
}

}  // namespace

std::uint64_t net_address::subscriber() const {
  auto const part = std::span{bytes}.subspan(is_v4(*this) ? 8 : 0, 8);
  auto out = std::uint64_t{0};
  for (auto const byte : part) {
    out = (out << 8U) | std::to_integer<std::uint64_t>(byte);
  }
  return out;
}

std::optional<net_address> parse_net_address(std::string_view text) {
  auto terminated = std::array<char, kTextMax + 1>{};
  if (text.size() > kTextMax || text.find('\0') != std::string_view::npos) {
    return std::nullopt;
  }
  std::ranges::copy(text, terminated.begin());
  auto out = net_address{};
  if (::inet_pton(AF_INET6, terminated.data(), out.bytes.data()) == 1) {
    return out;
  }
  out = {};
  out.bytes[10] = out.bytes[11] = std::byte{0xFF};
  if (::inet_pton(AF_INET, terminated.data(), out.bytes.data() + 12) == 1) {
    return out;
  }
  return std::nullopt;
}

trusted_proxies::trusted_proxies(std::span<std::string const> ranges) {
  for (auto const& each : ranges) {
    ranges_.push_back(parse(each));
  }
}

trusted_proxies::range trusted_proxies::parse(std::string_view text) {
  auto const bad = [&] {
    return std::invalid_argument{
        "a trusted proxy is an address or a range like 10.0.0.0/8, not \"" + std::string{text} +
        "\""};
  };
  auto const slash = text.find('/');
  auto const start = parse_net_address(text.substr(0, slash));
  if (!start) {
    throw bad();
  }
  auto const v4 = is_v4(*start) && text.find(':') == std::string_view::npos;
  auto bits = v4 ? 32 : 128;
  if (slash != std::string_view::npos) {
    auto const digits = text.substr(slash + 1);
    auto given = 0;
    auto const [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), given);
    if (error != std::errc{} || end != digits.data() + digits.size() || given < 0 || given > bits) {
      throw bad();
    }
    bits = given;
  }
  return {.start = *start, .bits = v4 ? bits + 96 : bits};
}

bool trusted_proxies::contains(net_address const& a) const {
  return std::ranges::any_of(ranges_,
                             [&](range const& r) { return begins_alike(a, r.start, r.bits); });
}

std::string_view trusted_proxies::client_of(std::string_view peer,
                                            std::span<std::string_view const> forwarded) const {
  auto client = peer;
  auto list = std::string_view{};
  while (true) {
    auto const known = parse_net_address(client);
    if (!known || !contains(*known)) {
      return client;
    }
    while (list.empty() && !forwarded.empty()) {
      list = forwarded.back();
      forwarded = forwarded.first(forwarded.size() - 1);
    }
    auto const next = take_last(list);
    if (!parse_net_address(next)) {
      return client;
    }
    client = next;
  }
}

}  // namespace chepiao
