#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "identity/accounts/session_cache.h"
#include "platform/base/ids.h"
#include "platform/base/rng.h"
#include "platform/crypto/keyed_hash.h"

namespace chepiao {

// What a client shows to go on being signed in. Each is good for one answer; the next is computed
// from it, so that a client which lost the answer gets the same one again. The text names its
// session and its place in the line under a seal: one that was used is told from one that never
// was, and nobody need keep the old ones.
//
//   session (16 hex digits) step (8 hex digits) secret (43 base64url) seal (43 base64url)
struct refresh_token {
  session_id session{};
  std::uint32_t step = 0;
  std::string text;
};

refresh_token first_refresh_token(session_id, keyed_hash const& key, rng&);
refresh_token next_refresh_token(refresh_token const&, keyed_hash const& key);
// The token that opens the session for who showed this one.
std::string token_after(refresh_token const&, keyed_hash const& key);

// Nothing when the text was not sealed with this key.
std::optional<refresh_token> read_refresh_token(std::string_view, keyed_hash const& key);

// What is stored of it.
digest256 digest_of(refresh_token const&);

}  // namespace chepiao
