#pragma once

#include <optional>
#include <string_view>

#include "server/compat12306/desk.h"

namespace chepiao::api::wire12306 {

// What is wrong with the answer that a sign-in brings to what was asked beside the password;
// nothing where it is right, or nothing was asked.
std::optional<std::string_view> flaw_of_check(desk const&, asked const&);

}  // namespace chepiao::api::wire12306
