#pragma once

#include <optional>
#include <string>

#include "agency/signing/call.h"
#include "agency/signing/credential.h"
#include "agency/signing/fault.h"
#include "agency/signing/parameters.h"
#include "agency/signing/signature.h"
#include "platform/base/instant.h"

namespace chepiao::signing {

// Who a call says it is from, and what it says; nothing of it is proven.
struct claim {
  tier by{};
  std::string key = {};         // the api_key, or a terminal's id
  std::string request_id = {};  // of tier raw the nonce
  std::string time = {};        // as it was written; "": none
  std::string signature = {};
  std::string peer = {};
  parameters given = {};  // whatever the tier; take values from here and from nowhere else
  std::string text = {};  // of tier raw: what is signed
};

// The tier is raw if there are headers X-CP-..., else hmac or md5 as `sign_type` says.
// Refusals: those of read_parameters; invalid_field also for another sign_type, a value that hides
// a parameter (tiers md5 and hmac), half of the headers, one of them twice, and a body that
// contradicts them.
result<claim> read_claim(call const&);

// Whether a claim holds; `owner` is null when nobody has its key. Nothing: it does, as far as one
// can tell without remembering other calls. Takes as long whatever is wrong. `window`: how far the
// time may be off, either way.
std::optional<fault> find_fault(claim const&, credential const* owner, seconds window, instant now);

// Seconds since 1970, or "2026-11-22 08:00:00" in China.
std::optional<instant> time_in(std::string_view);

}  // namespace chepiao::signing
