#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "platform/base/language.h"

// The built-in texts of locales/, and their only syntax: a {name} placeholder. Any thread.

namespace chepiao {

// Texts by their full key, such as "email.greeting", or values by their placeholder's name.
using text_map = std::map<std::string, std::string, std::less<>>;

text_map const& built_in_texts(language);

// The names between braces.
std::set<std::string> placeholders_in(std::string_view text);

// The text with its placeholders replaced. Values are never read as placeholders themselves, and a
// placeholder without a value stays.
std::string fill_placeholders(std::string_view text, text_map const& values);

}  // namespace chepiao
