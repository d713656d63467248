#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "agency/signing/call.h"
#include "agency/signing/signature.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"

namespace chepiao::signing {

struct callback {
  std::string_view id;    // the same each time that it is sent
  std::string_view url;   // http(s)://...
  std::string_view body;  // a JSON object without timestamp, sign_type and sign
};

struct callback_terms {
  tier by{};           // of the request that it answers
  sign_style style{};  // of tier md5
  std::string_view key = {};
  std::string_view secret;
  // "whsec_" and base64, or any other text as it is. While one replaces another both sign: who
  // checks takes a callback if one signature is right.
  std::vector<std::string> webhook_secrets;
};

struct signed_callback {
  header_list headers;  // content type included
  std::string body;
};

// Signed for one attempt at `now`. Tiers md5 and hmac: in the body, so that callers check it with
// the function that signs their requests. Tier raw: in headers X-CP-... with the id as nonce.
// Always: the headers of https://www.standardwebhooks.com. Refusals: invalid_field (url,
// webhook_secrets, or a member of the body that is ours to write) and those of read_json.
result<signed_callback> sign_callback(callback const&, callback_terms const&, instant now);

}  // namespace chepiao::signing
