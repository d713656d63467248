#include "cli/watch/cookie_jar.h"

#include <algorithm>
#include <utility>

#include "platform/text/ascii.h"
#include "platform/text/scan.h"

namespace chepiao::upstream {
namespace {

constexpr auto kBytesMax = std::size_t{4096};

bool covers(std::string_view folder, std::string_view path) {
  return path.starts_with(folder) &&
         (path.size() == folder.size() || folder.ends_with('/') || path[folder.size()] == '/');
}

}  // namespace

void cookie_jar::take(std::string_view line) {
  auto pair = trim(take_field(line, ';'), kSpaceOrTab);
  auto const is_control = [](char c) { return c >= 0 && c < ' '; };
  if (line.size() + pair.size() > kBytesMax || !pair.contains('=') ||
      std::ranges::any_of(pair, is_control) || std::ranges::any_of(line, is_control)) {
    return;
  }
  auto const name = take_field(pair, '=');
  auto out = cookie{.name = std::string{name}, .value = std::string{pair}, .path = "/"};
  while (!line.empty()) {
    auto attribute = trim(take_field(line, ';'), kSpaceOrTab);
    auto const key = take_field(attribute, '=');
    if ((key == "Path" || key == "path") && attribute.starts_with('/')) {
      out.path = attribute;
    } else if ((key == "Max-Age" || key == "max-age") &&
               (attribute.starts_with('0') || attribute.starts_with('-'))) {
      out.value.clear();
    }
  }
  put(std::move(out));
}

void cookie_jar::put(cookie one) {
  std::erase_if(cookies_, [&](cookie const& known) {
    return known.name == one.name && known.path == one.path;
  });
  if (!one.value.empty() && cookies_.size() < kCookiesMax) {
    cookies_.push_back(std::move(one));
  }
}

std::string cookie_jar::for_path(std::string_view path) const {
  auto out = std::string{};
  for (auto const& each : cookies_) {
    if (covers(each.path, path)) {
      out += (out.empty() ? "" : "; ") + each.name + '=' + each.value;
    }
  }
  return out;
}

bool cookie_jar::has(std::string_view name) const {
  return std::ranges::find(cookies_, name, &cookie::name) != cookies_.end();
}

std::string cookie_jar::text() const {
  auto out = std::string{};
  for (auto const& each : cookies_) {
    out += each.path + '\t' + each.name + '\t' + each.value + '\n';
  }
  return out;
}

cookie_jar cookie_jar::of_text(std::string_view text) {
  auto out = cookie_jar{};
  while (!text.empty()) {
    auto line = take_field(text, '\n');
    auto const path = take_field(line, '\t');
    auto const name = take_field(line, '\t');
    out.put({std::string{name}, std::string{line}, std::string{path}});
  }
  return out;
}

}  // namespace chepiao::upstream
