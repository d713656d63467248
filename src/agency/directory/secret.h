#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "agency/directory/setting.h"
#include "platform/base/instant.h"
#include "platform/base/rng.h"
#include "platform/crypto/cipher.h"

namespace chepiao::offices {

// A secret that is needed in clear to check a signature. It is sealed in the file and in memory
// alike, and shown once: by the call that made it.
struct kept_secret {
  std::vector<std::byte> current;  // empty: there is none yet
  std::vector<std::byte> previous;
  instant previous_until{};  // from then on only the current one counts
  instant made_at{};
};

// What becomes of the secret that a new one replaces.
enum class old_secret : std::uint8_t {
  lasts_a_while,  // until whoever uses it has the new one (setting signing.old_secret_hours)
  ends_now,       // somebody else knows it
};

// When the old one ends, of a change at `now`.
instant end_of(old_secret, instant now, setting_book const&);
// Seals a new secret; `old_until`: how long the one before it counts, if there is one.
kept_secret replaced(
    kept_secret before, std::string_view text, cipher const&, cell, instant now, instant old_until);
// Those that count now, the newest first: a signature made with one of them is good.
std::vector<std::string> opened(kept_secret const&, cipher const&, cell, instant now);

// "ak_" and 24 letters and digits: an API key, which is a name and no proof.
std::string new_api_key(rng&);
// "sk_" (for requests) and "ts_" (of terminals): 256 random bits each.
std::string new_secret(std::string_view prefix, rng&);
// "whsec_" and the base64 of 32 random bytes, as Standard Webhooks has it.
std::string new_callback_secret(rng&);

}  // namespace chepiao::offices
