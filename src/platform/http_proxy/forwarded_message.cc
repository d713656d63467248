#include "platform/http_proxy/forwarded_message.h"

#include <algorithm>
#include <array>
#include <functional>
#include <iterator>
#include <mutex>
#include <set>

#include <fmt/format.h>

#include "platform/http_server/characters.h"

namespace chepiao::http {
namespace {

// X-Forwarded-For has been evaluated: request::peer is its result.
constexpr auto kRequestHopHeaders = std::to_array<std::string_view>(
    {"connection", "content-length", "expect", "keep-alive", "proxy-connection", "te", "trailer",
     "transfer-encoding", "upgrade", "x-forwarded-for", kForwardedClientHeader});
// The server writes these itself.
constexpr auto kResponseHopHeaders =
    std::to_array<std::string_view>({"connection", "content-length", "date", "keep-alive",
                                     "transfer-encoding", "x-content-type-options"});
constexpr auto kContentTypesMax = std::size_t{256};

void append_encoded(std::string& out, std::string_view text) {
  for (auto const c : text) {
    if (is_alnum(c) || std::string_view{"-._~/:,"}.contains(c)) {
      out += c;
    } else {
      fmt::format_to(std::back_inserter(out), "%{:02X}", static_cast<unsigned char>(c));
    }
  }
}

// response::content_type must live as long as a literal. The upstream's are literals, so few.
std::string_view lasting_content_type(std::string_view type) {
  static auto mutex = std::mutex{};
  static auto known = std::set<std::string, std::less<>>{};
  auto const lock = std::scoped_lock{mutex};
  if (auto const found = known.find(type); found != known.end()) {
    return *found;
  }
  if (known.size() == kContentTypesMax) {
    return "application/octet-stream";
  }
  return *known.emplace(type).first;
}

}  // namespace

bool is_forwardable(request const& incoming) {
  return std::ranges::all_of(incoming.headers, [](auto const& each) {
    return std::ranges::all_of(each.first, is_token_char) &&
           std::ranges::none_of(each.second, is_control);
  });
}

std::string forwarded_target(request const& incoming) {
  auto out = std::string{};
  append_encoded(out, incoming.path);
  auto separator = '?';
  for (auto const& [name, value] : incoming.query) {
    out += std::exchange(separator, '&');
    append_encoded(out, name);
    out += '=';
    append_encoded(out, value);
  }
  return out;
}

std::vector<std::pair<std::string, std::string>> forwarded_headers(request const& incoming) {
  auto out = std::vector<std::pair<std::string, std::string>>{};
  out.reserve(incoming.headers.size() + 2);
  std::ranges::copy_if(incoming.headers, std::back_inserter(out), [](auto const& each) {
    return std::ranges::find(kRequestHopHeaders, each.first) == kRequestHopHeaders.end();
  });
  if (!incoming.header("host")) {  // HTTP/1.0, or a call from within the process
    out.emplace_back("host", "localhost");
  }
  out.emplace_back(kForwardedClientHeader, incoming.peer);
  return out;
}

std::string forwarded_head(request const& incoming) {
  auto out = fmt::format("{} {} HTTP/1.1\r\n", incoming.method == "HEAD" ? "GET" : incoming.method,
                         forwarded_target(incoming));
  for (auto const& [name, value] : forwarded_headers(incoming)) {
    fmt::format_to(std::back_inserter(out), "{}: {}\r\n", name, value);
  }
  fmt::format_to(std::back_inserter(out), "content-length: {}\r\n\r\n", incoming.body.size());
  return out;
}

void add_relayed_header(response& answer, std::string_view name, std::string_view value) {
  auto const is_named = [&](std::string_view other) { return equals_ignoring_case(name, other); };
  if (is_named("content-type")) {
    answer.content_type = lasting_content_type(value);
  } else if (std::ranges::none_of(kResponseHopHeaders, is_named)) {
    answer.headers.emplace_back(name, value);
  }
}

}  // namespace chepiao::http
