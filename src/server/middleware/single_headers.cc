#include "server/middleware/single_headers.h"

#include <algorithm>
#include <array>
#include <memory>
#include <string_view>
#include <utility>

#include "server/common/answers.h"
#include "server/common/refusals.h"

namespace chepiao::api {
namespace {

// Not listed: the framing headers, which the HTTP server checks, and Authorization and the
// agencies' signature headers, whose repetition already fails authentication.
constexpr auto kSingleHeaders = std::to_array<std::string_view>(
    {"admission", "challenge-answer", "content-type", "device-id", "idempotency-key", "origin",
     "sec-websocket-key", "sec-websocket-version", "stripe-signature", "wechatpay-nonce",
     "wechatpay-serial", "wechatpay-signature", "wechatpay-timestamp"});

}  // namespace

http::handler with_single_headers(http::handler next) {
  return [next = std::move(next)](http::request&& request, std::unique_ptr<http::responder> reply) {
    for (auto const& [name, value] : request.headers) {
      if (std::ranges::find(kSingleHeaders, name) != kSingleHeaders.end() &&
          request.header(name) != value) {
        reply->respond(refused(refusal{refusal_code::conflicting_headers, name}));
        return;
      }
    }
    next(std::move(request), std::move(reply));
  };
}

}  // namespace chepiao::api
