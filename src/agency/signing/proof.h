#pragma once

#include <string>
#include <string_view>

#include "agency/signing/claim.h"

namespace chepiao::signing {

// What the claim's signature should be over, without the secret.
std::string text_of(claim const&, sign_style);

// In constant time.
bool is_signature(claim const&, std::string_view expected);

// With the present secret or the previous one; always tries both.
bool is_signed_by(credential const& owner, claim const&, std::string_view text, sign_style);

}  // namespace chepiao::signing
