#include "identity/accounts/totp.h"

#include <bit>
#include <chrono>
#include <utility>

#include <fmt/format.h>

#include "platform/crypto/hash.h"
#include "platform/crypto/legacy_hash.h"
#include "platform/text/ascii.h"

namespace chepiao {
namespace {

constexpr auto kStep = seconds{30};
constexpr auto kAlphabet32 = std::string_view{"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"};
constexpr auto kModulus = std::uint32_t{1'000'000};

// Everything but letters, digits and a few marks as %XX.
std::string percent_encoded(std::string_view text) {
  auto out = std::string{};
  for (auto const c : text) {
    if (is_letter(c) || is_digit(c) || c == '.' || c == '_' || c == '-') {
      out += c;
    } else {
      out += fmt::format("%{:02X}", static_cast<unsigned char>(c));
    }
  }
  return out;
}

}  // namespace

std::int64_t totp_step(instant now) {
  return now.time_since_epoch() / kStep;
}

// RFC 4226, 5.3: four bytes from where the last one points, without their sign.
std::string totp_code(std::span<std::byte const> secret, std::int64_t step) {
  auto counter = std::array<unsigned char, 8>{};
  for (auto i = std::size_t{0}; i < counter.size(); ++i) {
    counter[i] = static_cast<unsigned char>(static_cast<std::uint64_t>(step) >> (56U - 8U * i));
  }
  auto const hash = std::bit_cast<std::array<unsigned char, 20>>(
      hmac_sha1(secret, std::as_bytes(std::span{counter})));
  auto const at = std::size_t{hash.back() & 0x0FU};
  auto value = std::uint32_t{hash[at]} & 0x7FU;
  for (auto i = std::size_t{1}; i < 4; ++i) {
    value = (value << 8U) | hash[at + i];
  }
  return fmt::format("{:06}", value % kModulus);
}

std::optional<std::int64_t> totp_match(std::span<std::byte const> secret,
                                       std::string_view code,
                                       instant now,
                                       std::int64_t used) {
  auto const middle = totp_step(now);
  for (auto const step : {middle, middle - 1, middle + 1}) {
    auto const right = totp_code(secret, step);
    if (step > used &&
        equal_in_constant_time(std::as_bytes(std::span{right}), std::as_bytes(std::span{code}))) {
      return step;
    }
  }
  return std::nullopt;
}

std::string to_base32(std::span<std::byte const> bytes) {
  auto out = std::string{};
  auto bits = std::uint32_t{0};
  auto waiting = 0U;
  for (auto const b : bytes) {
    bits = (bits << 8U) | std::to_integer<std::uint32_t>(b);
    waiting += 8;
    while (waiting >= 5) {
      waiting -= 5;
      out += kAlphabet32[(bits >> waiting) & 31U];
    }
  }
  if (waiting > 0) {
    out += kAlphabet32[(bits << (5 - waiting)) & 31U];
  }
  return out;
}

std::optional<totp_secret> read_totp_secret(std::string_view base32) {
  auto out = totp_secret{};
  if (base32.size() != out.size() * 8 / 5) {
    return std::nullopt;
  }
  auto bits = std::uint32_t{0};
  auto waiting = 0U;
  auto at = std::size_t{0};
  for (auto const c : base32) {
    auto const value = kAlphabet32.find(to_upper(c));
    if (value == std::string_view::npos) {
      return std::nullopt;
    }
    bits = (bits << 5U) | static_cast<std::uint32_t>(value);
    waiting += 5;
    if (waiting >= 8) {
      waiting -= 8;
      out.at(at++) = static_cast<std::byte>((bits >> waiting) & 0xFFU);
    }
  }
  return out;
}

std::string totp_uri(std::span<std::byte const> secret,
                     std::string_view issuer,
                     std::string_view username) {
  auto const by = percent_encoded(issuer);
  return fmt::format("otpauth://totp/{}:{}?secret={}&issuer={}", by, percent_encoded(username),
                     to_base32(secret), by);
}

}  // namespace chepiao
