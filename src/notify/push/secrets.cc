#include "notify/push/secrets.h"

#include <algorithm>
#include <string_view>

#include "platform/text/form.h"
#include "platform/text/utf8.h"

namespace chepiao::channels {
namespace {

constexpr auto kSaidBytesMax = std::size_t{300};
constexpr auto kHidden = std::string_view{"***"};

bool looks_like_a_key(std::string_view part) {
  return part.size() >= 16 ||
         (part.size() >= 6 && part.find_first_of("0123456789") != std::string_view::npos);
}

void add_parts_of(std::string_view url, std::vector<std::string>& out) {
  auto const host = url.find("://");
  url.remove_prefix(host == std::string_view::npos ? 0 : host + 3);
  url.remove_prefix(std::min(url.find('/'), url.size()));
  while (!url.empty()) {
    auto const end = std::min(url.find_first_of("/?&="), url.size());
    if (looks_like_a_key(url.substr(0, end))) {
      out.emplace_back(url.substr(0, end));
    }
    url.remove_prefix(std::min(end + 1, url.size()));
  }
}

}  // namespace

std::vector<std::string> secrets_in(kind const& what, values const& with) {
  auto out = std::vector<std::string>{};
  for (auto const& one : what.settings) {
    auto const value = value_or(with, std::string{one.name}, "");
    if (!value.empty() && (one.is_secret || one.is_url)) {
      out.push_back(value);
      out.push_back(escaped(value));
    }
    if (one.is_url) {
      add_parts_of(value, out);
    }
  }
  std::ranges::sort(out, std::ranges::greater{}, &std::string::size);
  return out;
}

std::string without(std::vector<std::string> const& secrets, std::string text) {
  for (auto const& secret : secrets) {
    for (auto at = text.find(secret); at != std::string::npos;
         at = text.find(secret, at + kHidden.size())) {
      text.replace(at, secret.size(), kHidden);
    }
  }
  std::ranges::replace_if(
      text, [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\x7f'; }, ' ');
  return shortened(text, kSaidBytesMax);
}

}  // namespace chepiao::channels
