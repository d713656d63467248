#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "platform/base/ids.h"
#include "platform/base/rng.h"

namespace chepiao {

constexpr auto kTokenSize = std::size_t{43};  // 256 bits, 6 a character
// Never 0.
account_id new_account_id(rng&);

// 256 random bits as 43 characters of base64url.
std::string new_token(rng&);
// The same of bits that are there already.
std::string token_of(digest256 const&);

// What is stored of a token. Nothing when the text cannot be one.
std::optional<digest256> digest_of_token(std::string_view);

}  // namespace chepiao
