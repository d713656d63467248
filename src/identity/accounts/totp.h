#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "platform/base/instant.h"

// One-time codes of an authenticator (RFC 6238): HMAC-SHA-1, six digits, a new one each half
// minute. These are the only settings that all of them know.

namespace chepiao {

using totp_secret = std::array<std::byte, 20>;

// The half minute that a time is in.
std::int64_t totp_step(instant);

// Six digits.
std::string totp_code(std::span<std::byte const> secret, std::int64_t step);

// The step, near `now`, whose code this is; nothing for a wrong one or one of `used` or before: a
// code that somebody looked at is worth nothing once its owner used it. Clocks may differ by a
// step.
std::optional<std::int64_t> totp_match(std::span<std::byte const> secret,
                                       std::string_view code,
                                       instant now,
                                       std::int64_t used);

// RFC 4648, without padding: what people type when they cannot scan.
std::string to_base32(std::span<std::byte const>);
// Nothing when it is not of that length, or none.
std::optional<totp_secret> read_totp_secret(std::string_view base32);

// What an authenticator scans. The issuer is shown beside the codes.
std::string totp_uri(std::span<std::byte const> secret,
                     std::string_view issuer,
                     std::string_view username);

}  // namespace chepiao
