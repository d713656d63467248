#pragma once

#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace chepiao {

// application/x-www-form-urlencoded, UTF-8.
std::string escaped(std::string_view);
std::string to_form(std::vector<std::pair<std::string, std::string>> const&);
std::string to_form_skipping_empty(
    std::initializer_list<std::pair<std::string_view, std::string_view>>);
// Nothing when it is malformed, has more than 128 fields, or one of them twice: readers would
// disagree about which of them counts.
std::optional<std::map<std::string, std::string>> from_form(std::string_view);

}  // namespace chepiao
