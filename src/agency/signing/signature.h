#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "agency/signing/call.h"
#include "agency/signing/parameters.h"
#include "platform/base/instant.h"

// Three ways to sign a request. The reference calls them A, B and C;
// docs/agencies/api-and-signing.md shows them to callers.

namespace chepiao::signing {

enum class tier : std::uint8_t {  // from weak to strong
  md5,                            // A: over the parameters, for callers that exist already
  hmac,                           // B: HMAC-SHA256 over the same text, with a time
  raw,                            // C: HMAC-SHA256 over the request as it is sent, in headers
};

enum class sign_style : std::uint8_t {  // of tier md5; hmac knows only the first
  kv_key,                               // a=1&b=2&key=SECRET
  kv_append,                            // a=1&b=2SECRET
  top,                                  // SECRETa1b2SECRET: letters may move between neighbours
};

// What is signed, without the secret: every parameter but `sign` that is not "", by name.
std::string string_to_sign(parameters const&, sign_style = sign_style::kv_key);

// True for a value that says "&name=" somewhere: with it, one text would stand for two requests.
bool hides_parameter(std::string_view value);

// A request as tier raw signs it.
struct raw_request {
  std::string_view method = "POST";
  std::string_view target;  // path and query as they are sent
  std::string_view time;    // seconds since 1970
  std::string_view nonce;   // the requestId
  std::string_view body;
};
std::string string_to_sign(raw_request const&);

// Over a text of string_to_sign: hex, of tier raw base64.
std::string signature_of(std::string_view text,
                         std::string_view secret,
                         tier,
                         sign_style = sign_style::kv_key);

// What a client sends, terminals included.
struct outgoing_call {
  std::string_view method = "POST";
  std::string_view target;  // path and query exactly as they will be sent
  std::string_view body;
  std::string_view key;    // the api_key, or the terminal's id
  std::string_view nonce;  // the requestId; another one for each call of a terminal
};
// X-CP-Key, X-CP-Timestamp, X-CP-Nonce and X-CP-Signature.
header_list signed_headers(outgoing_call const&, std::string_view secret, instant now);

}  // namespace chepiao::signing
