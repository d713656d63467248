#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace chepiao::intents {

// Is this character a Chinese family name that many have?
bool is_family_name(std::string_view character);

// The people in a run of Chinese characters: "张三李四" are two. None: these are no names.
std::vector<std::string> names_in(std::string_view run);

}  // namespace chepiao::intents
