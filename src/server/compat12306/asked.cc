#include "server/compat12306/asked.h"

#include <algorithm>

#include "platform/http_server/target.h"

namespace chepiao::api::wire12306 {

asked::asked(http::request request) : request_{std::move(request)} {
  if (auto form = http::parse_form(request_.body)) {
    form_ = *std::move(form);
  }
}

std::string const* asked::find(std::string_view field) const {
  for (auto const* const list : {&form_, &request_.query}) {
    auto const found = std::ranges::find(*list, field, [](auto const& each) { return each.first; });
    if (found != list->end()) {
      return &found->second;
    }
  }
  return nullptr;
}

std::string_view asked::operator[](std::string_view field) const {
  auto const* const found = find(field);
  return found != nullptr ? std::string_view{*found} : "";
}

bool asked::has(std::string_view field) const {
  return find(field) != nullptr;
}

std::string_view asked::cookie(std::string_view name) const {
  return cookie_in(request_, name);
}

bool is_old_dialect(asked const& a) {
  constexpr auto kBrowser = std::string_view{"Chrome/63.0.3239.132"};
  return a.has("undefined") || a.request().header("user-agent").value_or("").contains(kBrowser);
}

std::string_view cookie_in(http::request const& request, std::string_view name) {
  for (auto rest = request.header("cookie").value_or(""); !rest.empty();) {
    auto const end = std::min(rest.find(';'), rest.size());
    auto each = rest.substr(0, end);
    each.remove_prefix(std::min(each.find_first_not_of(' '), each.size()));
    if (each.starts_with(name) && each.substr(name.size()).starts_with('=')) {
      return each.substr(name.size() + 1);
    }
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return {};
}

}  // namespace chepiao::api::wire12306
