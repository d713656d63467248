#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "platform/base/ids.h"
#include "platform/crypto/keyed_hash.h"
#include "server/common/signed_digits.h"

namespace chepiao::api {

// Whoever signs another device in types the number that it shows, so that nobody is talked into
// signing a stranger's in. Programs that show a QR code and nothing else have it signed in the
// code: only those that the 12306 wire draws hold one.
inline std::string sign_in_code(keyed_hash const& key, std::string_view sign_in, int number) {
  auto digits = std::string{};
  append_hex(digits, static_cast<std::uint64_t>(number));
  return signed_digits(key, std::string{"sign-in "} += sign_in, digits);
}

// Nothing for a code that was not drawn here, or for another sign-in.
inline std::optional<int> number_in_code(keyed_hash const& key,
                                         std::string_view sign_in,
                                         std::string_view code) {
  constexpr auto kDigits = std::size_t{16};
  auto const digits = digits_in(key, std::string{"sign-in "} += sign_in, code, kDigits);
  return digits ? std::optional{std::stoi(std::string{*digits}, nullptr, 16)} : std::nullopt;
}

}  // namespace chepiao::api
