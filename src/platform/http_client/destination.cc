#include "platform/http_client/destination.h"

#include <algorithm>
#include <charconv>
#include <memory>
#include <string_view>

#include <curl/curl.h>

#include "platform/text/ascii.h"

namespace chepiao::outbound {
namespace {

constexpr auto kUrlBytesMax = std::size_t{2048};

struct free_url {
  void operator()(CURLU* url) const { curl_url_cleanup(url); }
};
struct free_part {
  void operator()(char* part) const { curl_free(part); }
};

bool is_plain_in_url(char c) {
  return c > ' ' && c < '\x7f' && !std::string_view{"#\\\"<>^`{|}"}.contains(c);
}

bool is_plain_in_host(char c) {
  return is_alnum(c) || std::string_view{".-_:[]"}.contains(c);
}

bool is_plain(std::string_view url) {
  if (url.size() > kUrlBytesMax || !std::ranges::all_of(url, is_plain_in_url)) {
    return false;
  }
  auto const scheme_end = url.find("://");
  if (scheme_end == std::string_view::npos) {
    return false;
  }
  auto const rest = url.substr(scheme_end + 3);
  auto const authority = rest.substr(0, rest.find_first_of("/?"));
  return !authority.empty() && std::ranges::all_of(authority, is_plain_in_host);
}

std::string part_of(CURLU* url, CURLUPart which) {
  auto* text = static_cast<char*>(nullptr);
  if (curl_url_get(url, which, &text, CURLU_DEFAULT_PORT) != CURLUE_OK) {
    return {};
  }
  auto const owned = std::unique_ptr<char, free_part>{text};
  return text;
}

}  // namespace

std::optional<destination> destination_in(std::string const& url) {
  if (!is_plain(url)) {
    return std::nullopt;
  }
  auto const parsed = std::unique_ptr<CURLU, free_url>{curl_url()};
  if (!parsed ||
      curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), CURLU_DISALLOW_USER) != CURLUE_OK) {
    return std::nullopt;
  }
  auto out = destination{.scheme = lower_case(part_of(parsed.get(), CURLUPART_SCHEME)),
                         .host = lower_case(part_of(parsed.get(), CURLUPART_HOST))};
  auto const port = part_of(parsed.get(), CURLUPART_PORT);
  std::from_chars(port.data(), port.data() + port.size(), out.port);
  if (out.host.starts_with('[') && out.host.ends_with(']')) {
    out.host = out.host.substr(1, out.host.size() - 2);
  }
  auto const is_odd = out.host.empty() || out.host.ends_with('.') || out.host.starts_with('.') ||
                      out.host.contains("..") || out.port == 0;
  return is_odd ? std::nullopt : std::optional{std::move(out)};
}

}  // namespace chepiao::outbound
