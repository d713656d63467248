#include "identity/accounts/token.h"

#include <algorithm>
#include <array>

#include "platform/crypto/hash.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"

namespace chepiao {

account_id new_account_id(rng& random) {
  while (true) {
    if (auto const id = random.next_u64(); id != 0) {
      return account_id{id};
    }
  }
}

std::string new_token(rng& random) {
  auto bytes = std::array<std::byte, 32>{};
  random.fill(bytes);
  return to_base64url(bytes);
}

std::string token_of(digest256 const& bits) {
  return to_base64url(bits);
}

std::optional<digest256> digest_of_token(std::string_view token) {
  auto const is_one = token.size() == kTokenSize && std::ranges::all_of(token, [](char c) {
                        return is_letter(c) || is_digit(c) || c == '-' || c == '_';
                      });
  return is_one ? std::optional{sha256{}.update(token).finish()} : std::nullopt;
}

}  // namespace chepiao
