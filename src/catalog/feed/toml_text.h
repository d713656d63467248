#pragma once

#include <span>
#include <string>
#include <string_view>

namespace chepiao {

// A TOML string on one line, and a list of such strings.
std::string toml_string(std::string_view);
std::string toml_strings(std::span<std::string const>);

}  // namespace chepiao
