#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "agency/signing/claim.h"

namespace chepiao::signing {

// A slip that others made before.
struct slip {
  std::string_view name;
  std::string_view text_zh;
  std::string_view text_en;
};

struct explanation {
  std::optional<fault> why;               // nothing: the call is good, or was
  std::string text;                       // what we sign, without the secret; holds personal data
  std::optional<std::size_t> differs_at;  // the first byte where the caller's text is another one
  slip const* likely = nullptr;           // with it the signature would be right
};

// For the page where the owner of a key looks why a call is refused. Uses up no nonce, and tells no
// signature. `their_text`: what the caller signed, without the secret; "": not known.
explanation explain(claim const&,
                    credential const* owner,
                    std::string_view their_text,
                    seconds window,
                    instant now);

}  // namespace chepiao::signing
