#pragma once

#include <algorithm>
#include <chrono>
#include <string>
#include <string_view>
#include <utility>

#include "agency/signing/call.h"
#include "agency/signing/claim.h"
#include "agency/signing/credential.h"
#include "agency/signing/signature.h"

namespace chepiao::signing::test {

inline constexpr auto kNow = instant{seconds{1'795'190'400}};
inline constexpr auto kSecret = std::string_view{"md5k_test_0123456789"};

// A request as one reads it:
//   POST /api/query_av
//   content-type: application/json
//
//   {"from":"BJP"}
class request_text {
 public:
  explicit request_text(std::string_view text, std::string_view peer = "192.0.2.1") : peer_{peer} {
    auto line = next_line(text);
    auto const blank = line.find(' ');
    method_ = line.substr(0, blank);
    target_ = line.substr(blank + 1);
    for (line = next_line(text); !line.empty(); line = next_line(text)) {
      auto const colon = line.find(": ");
      headers_.emplace_back(line.substr(0, colon), line.substr(colon + 2));
    }
    body_ = text;
  }

  signing::call call() const {
    return {
        .method = method_, .target = target_, .headers = headers_, .body = body_, .peer = peer_};
  }

 private:
  static std::string next_line(std::string_view& text) {
    auto const end = std::min(text.find('\n'), text.size());
    auto line = std::string{text.substr(0, end)};
    text.remove_prefix(std::min(end + 1, text.size()));
    return line;
  }

  std::string method_;
  std::string target_;
  header_list headers_;
  std::string body_;
  std::string peer_;
};

// "holds", the fault's name, or what is wrong with the request: "invalid_field sign_type".
inline std::string verdict_on(request_text const& request,
                              credential const* owner,
                              instant now = kNow) {
  auto const claim = read_claim(request.call());
  if (!claim) {
    auto const& why = claim.error();
    return std::string{row_of(why.code).wire_code} + (why.field.empty() ? "" : " " + why.field);
  }
  auto const why = find_fault(*claim, owner, seconds{300}, now);
  return why ? std::string{row_of(*why).name} : "holds";
}

inline std::string replaced(std::string text, std::string_view from, std::string_view to) {
  auto const at = text.find(from);
  return at == std::string::npos ? text : text.replace(at, from.size(), to);
}

// The right signature of a request in the way in which it says it is signed.
inline std::string signature_for(std::string const& text,
                                 std::string_view secret = kSecret,
                                 sign_style style = {}) {
  auto const claim = read_claim(request_text{text}.call()).value();
  auto const over = claim.by == tier::raw ? claim.text : string_to_sign(claim.given, style);
  return signature_of(over, secret, claim.by, style);
}

// With it in the place of SIGN.
inline std::string signed_text(std::string_view text,
                               std::string_view secret = kSecret,
                               sign_style style = {}) {
  auto const whole = std::string{text};
  return replaced(whole, "SIGN", signature_for(whole, secret, style));
}

}  // namespace chepiao::signing::test
