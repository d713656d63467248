#include "cli/watch/watch_page.h"

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "platform/crypto/hash.h"
#include "platform/text/base64url.h"
#include "platform/text/hex.h"
#include "server/common/answers.h"

namespace chepiao::app {
namespace {

// Made from the files in watch_page/ by sources.cmake.
constexpr char kText[] = {
// NOLINT: a literal
#include "watch_page.inc"
};
constexpr auto kWatchPage = std::string_view{kText, sizeof kText - 1};

// What stands between two tags, as browsers hash it for a policy.
std::string hash_of_part(std::string_view from, std::string_view to) {
  auto const begin = kWatchPage.find(from) + from.size();
  auto const part = kWatchPage.substr(begin, kWatchPage.find(to) - begin);
  return "'sha256-" + to_base64(sha256_of(std::as_bytes(std::span{part}))) + "'";
}

http::handler page_with(std::string policy) {
  auto const body = std::make_shared<std::string const>(kWatchPage);
  auto const tag = '"' + to_hex(first_half(sha256_of(std::as_bytes(std::span{*body})))) + '"';
  return [=](http::request const& asked, std::unique_ptr<http::responder> reply) {
    auto const accepted = asked.header("accept").value_or("");
    if (asked.path != "/" && accepted.find("text/html") == std::string_view::npos) {
      return reply->respond(http::problem(refusal_code::not_found));
    }
    auto answer = api::tagged_answer(asked, tag, body);
    answer.content_type = "text/html; charset=utf-8";
    answer.headers.emplace_back("Content-Security-Policy", policy);
    answer.headers.emplace_back("Referrer-Policy", "no-referrer");
    reply->respond(std::move(answer));
  };
}

}  // namespace

http::handler watch_page() {
  return page_with("default-src 'none'; connect-src 'self'; img-src data:; style-src " +
                   hash_of_part("<style>", "</style>") + "; script-src " +
                   hash_of_part("<script>", "</script>") +
                   "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'");
}

}  // namespace chepiao::app
