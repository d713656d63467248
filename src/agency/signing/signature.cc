#include "agency/signing/signature.h"

#include <algorithm>
#include <chrono>

#include "platform/crypto/hash.h"
#include "platform/crypto/legacy_hash.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"

namespace chepiao::signing {
namespace {

std::string md5_hex(std::string_view text) {
  return to_hex(md5_of(bytes_of(text)));
}

std::string with_key(std::string_view text, std::string_view secret) {
  auto out = std::string{text};
  out += "&key=";
  out += secret;
  return out;
}

std::string md5_signature(std::string_view text, std::string_view secret, sign_style style) {
  switch (style) {
    case sign_style::kv_key:
      return upper_case(md5_hex(with_key(text, secret)));
    case sign_style::kv_append:
      return md5_hex(std::string{text} + std::string{secret});
    case sign_style::top:
      return upper_case(md5_hex(std::string{secret} + std::string{text} + std::string{secret}));
  }
  std::unreachable();
}

bool is_name_letter(char c) {
  return is_alnum(c) || c == '_' || c == '-' || c == '.';
}

}  // namespace

std::string string_to_sign(parameters const& given, sign_style style) {
  auto const is_plain = style == sign_style::top;
  auto out = std::string{};
  for (auto const& [name, value] : given) {
    if (name == "sign" || value.empty()) {
      continue;
    }
    out += is_plain || out.empty() ? "" : "&";
    out += name;
    out += is_plain ? "" : "=";
    out += value;
  }
  return out;
}

bool hides_parameter(std::string_view value) {
  for (auto at = value.find('&'); at != std::string_view::npos; at = value.find('&', at + 1)) {
    auto const name = value.substr(at + 1);
    auto const end = std::ranges::find_if_not(name, is_name_letter);
    if (end != name.begin() && end != name.end() && *end == '=') {
      return true;
    }
  }
  return false;
}

std::string string_to_sign(raw_request const& request) {
  auto out = std::string{"CP2-HMAC-SHA256"};
  auto const digest = to_hex(sha256_of(bytes_of(request.body)));
  for (auto const line :
       {request.method, request.target, request.time, request.nonce, std::string_view{digest}}) {
    out += '\n';
    out += line;
  }
  return out + "\n";
}

std::string signature_of(std::string_view text,
                         std::string_view secret,
                         tier by,
                         sign_style style) {
  switch (by) {
    case tier::md5:
      return md5_signature(text, secret, style);
    case tier::hmac:
      return upper_case(to_hex(hmac_sha256(bytes_of(secret), bytes_of(with_key(text, secret)))));
    case tier::raw:
      return to_base64(hmac_sha256(bytes_of(secret), bytes_of(text)));
  }
  std::unreachable();
}

header_list signed_headers(outgoing_call const& call, std::string_view secret, instant now) {
  auto const time = std::to_string(std::chrono::floor<seconds>(now).time_since_epoch().count());
  auto const text = string_to_sign(raw_request{.method = call.method,
                                               .target = call.target,
                                               .time = time,
                                               .nonce = call.nonce,
                                               .body = call.body});
  return {{"X-CP-Key", std::string{call.key}},
          {"X-CP-Timestamp", time},
          {"X-CP-Nonce", std::string{call.nonce}},
          {"X-CP-Signature", "v1=" + signature_of(text, secret, tier::raw)}};
}

}  // namespace chepiao::signing
