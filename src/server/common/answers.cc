#include "server/common/answers.h"

#include <algorithm>
#include <span>
#include <utility>

#include "platform/crypto/hash.h"
#include "platform/http_server/gzip.h"
#include "platform/text/hex.h"

namespace chepiao::api {
namespace {

// Adds the ETag. If the client has the body, plain or compressed, it is that one's, with a 304.
void set_tag(http::response& answer, http::request const& request, std::string tag) {
  if (auto const known = request.header("if-none-match")) {
    if (auto compressed = http::gzip_etag(tag); known->contains(compressed))
      tag = std::move(compressed);
    if (known->contains(tag)) answer.status = 304;
  }
  answer.headers.emplace_back("ETag", std::move(tag));
}

}  // namespace

http::response private_json(int status, std::string body) {
  auto answer = http::response{};
  answer.status = status;
  answer.headers.reserve(4);
  answer.headers.emplace_back("Cache-Control", "no-store");
  answer.body = std::move(body);
  return answer;
}

http::response no_content() {
  auto gone = private_json(204, {});
  gone.content_type = {};
  return gone;
}

http::response shared_answer(http::request const& request,
                             std::string_view content_type,
                             std::string body) {
  auto const digest = first_half(sha256_of(std::as_bytes(std::span{body})));
  auto const tag = '"' + to_hex(digest) + '"';
  auto answer = http::response{};
  answer.content_type = content_type;
  set_tag(answer, request, tag);
  answer.headers.emplace_back("Cache-Control", "public, max-age=60");
  if (answer.status != 304) {
    answer.body = std::move(body);
  }
  return answer;
}

http::response tagged_answer(http::request const& request,
                             std::string const& tag,
                             std::shared_ptr<std::string const> body) {
  auto answer = http::response{};
  answer.headers.reserve(4);
  set_tag(answer, request, tag);
  answer.headers.emplace_back("Cache-Control", "no-cache");
  if (answer.status != 304) {
    answer.shared_body = std::move(body);
  }
  return answer;
}

http::response refused(refusal const& why) {
  auto answer = http::problem(why);
  auto const named = std::ranges::any_of(
      answer.headers, [](auto const& header) { return header.first == "WWW-Authenticate"; });
  if (answer.status == 401 && !named) {
    answer.headers.emplace_back("WWW-Authenticate", "Bearer");
  }
  return answer;
}

}  // namespace chepiao::api
