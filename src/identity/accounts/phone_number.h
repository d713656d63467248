#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace chepiao {

// The one form in which a phone number is compared and stored: E.164, "+8613800138000". Blanks,
// hyphens, dots and brackets do not matter, 00 stands for +, and a mobile number of China may come
// without its country. Nothing for what cannot be a number.
std::optional<std::string> normal_phone(std::string_view);

// "**********8000": the last four digits. Requires a normal number.
std::string masked_phone(std::string_view normal);

}  // namespace chepiao
