#pragma once

#include <string>
#include <string_view>

#include <boost/json.hpp>

namespace chepiao::oidc {

// Empty when there is no text of that name.
inline std::string text_at(boost::json::object const& from, std::string_view name) {
  auto const* const value = from.if_contains(name);
  auto const* const text = value != nullptr ? value->if_string() : nullptr;
  return text != nullptr ? std::string{*text} : std::string{};
}

}  // namespace chepiao::oidc
