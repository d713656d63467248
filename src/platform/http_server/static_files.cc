#include "platform/http_server/static_files.h"

#include <algorithm>
#include <string>

#include "platform/base/check.h"
#include "platform/http_server/gzip.h"
#include "platform/http_server/header_list.h"

namespace chepiao::http {
namespace {

// Style attributes are how Vue and the charts place things; scripts have no such exception.
constexpr auto kPolicy = std::string_view{
    "default-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; object-src "
    "'none'; "
    "base-uri 'self'; form-action 'self'; frame-ancestors 'none'"};
constexpr auto kForEver = std::string_view{"public, max-age=31536000, immutable"};

asset const* find(std::span<asset const> files, std::string_view path) {
  auto const found = std::ranges::lower_bound(files, path, {}, &asset::path);
  return found != files.end() && found->path == path ? &*found : nullptr;
}

bool mentions(std::optional<std::string_view> header, std::string_view word) {
  return header && header->find(word) != std::string_view::npos;
}

bool has_already(request const& asked, std::string_view etag) {
  return any_member(asked.header("if-none-match").value_or(""), [&](std::string_view member) {
    return member == "*" || member == etag ||
           (member.starts_with("W/") && member.substr(2) == etag);
  });
}

bool is_navigation(request const& asked) {
  auto const is_api = asked.path == "/api" || asked.path.starts_with("/api/");
  return !is_api && mentions(asked.header("accept"), "text/html");
}

asset const* choose(std::span<asset const> files, request const& asked) {
  if (asked.path == "/") {
    return find(files, "/index.html");
  }
  if (auto const* const file = find(files, asked.path)) {
    return file;
  }
  if (!is_navigation(asked)) {
    return nullptr;
  }
  // An application other than the shop owns the paths under its name: /console.html, /console/...
  // Its addresses have the ids of feeds in them, which may contain dots.
  auto const path = std::string_view{asked.path};
  auto const* const entry = find(files, std::string{path.substr(0, path.find('/', 1))} + ".html");
  return entry != nullptr || path.contains('.') ? entry : find(files, "/index.html");
}

// A compressed answer is another one as far as caches are concerned.
std::string etag_of(asset const& file, std::string_view coding) {
  auto etag = std::string{file.etag};
  if (!coding.empty()) {
    etag.insert(etag.size() - 1, "-" + std::string{coding});
  }
  return etag;
}

response serve(asset const& file, request const& asked, std::string_view strict_policy) {
  auto const compressed = !file.gzip.empty() && accepts_gzip(asked);
  auto etag = etag_of(file, compressed ? "gzip" : "");
  auto answer = response{.content_type = file.mime};
  auto const for_ever = file.path.starts_with("/assets/");
  // WeChat Pay's H5 cashier needs our origin as the Referer. Paths hold order ids and are not sent.
  answer.headers = {{"Cache-Control", std::string{for_ever ? kForEver : "no-cache"}},
                    {"Referrer-Policy", strict_policy.empty() ? "strict-origin" : "no-referrer"}};
  if (!file.gzip.empty()) {
    answer.headers.emplace_back("Vary", "Accept-Encoding");
  }
  if (file.mime.starts_with("text/html")) {
    // The gate's barcode decoder is WebAssembly, and the counter prints a PDF from a frame.
    // WeChat's built-in browser connects its payment bridge through frames with its own schemes.
    auto const* const extra =
        file.path == "/console.html" ? "; script-src 'self' 'wasm-unsafe-eval'; frame-src blob:"
        : file.path == "/index.html" ? "; frame-src 'self' weixin: weixinping: weixinpreinject:"
                                     : "";
    answer.headers.emplace_back("Content-Security-Policy", strict_policy.empty()
                                                               ? std::string{kPolicy} + extra
                                                               : std::string{strict_policy});
    // Only the agency console takes voice input.
    answer.headers.emplace_back(
        "Permissions-Policy", file.path == "/agency.html" ? "microphone=(self)" : "microphone=()");
  }
  auto const unchanged = has_already(asked, etag);
  answer.headers.emplace_back("ETag", std::move(etag));
  if (unchanged) {
    answer.status = 304;
    return answer;
  }
  if (compressed) {
    answer.headers.emplace_back("Content-Encoding", "gzip");
  }
  answer.body = compressed ? file.gzip : file.bytes;
  return answer;
}

}  // namespace

handler static_files(std::span<asset const> files, std::string_view strict_policy) {
  CHECK(std::ranges::is_sorted(files, {}, &asset::path));
  return [files, policy = std::string{strict_policy}](request const& asked,
                                                      std::unique_ptr<responder> reply) {
    auto const* const file = choose(files, asked);
    reply->respond(file != nullptr ? serve(*file, asked, policy)
                                   : problem(refusal_code::not_found));
  };
}

}  // namespace chepiao::http
