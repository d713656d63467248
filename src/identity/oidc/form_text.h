#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>

namespace chepiao::oidc {

// application/x-www-form-urlencoded: "a=1&b=x%20y". What has no value is left out.
std::string form_text(std::initializer_list<std::pair<std::string_view, std::string_view>>);

}  // namespace chepiao::oidc
