#pragma once

#include <cstddef>
#include <string_view>

namespace chepiao::intents {

// Bytes in front of a text in small letters that tell a time of the day: "下午三点以后", "8:30",
// "at 8 am", "in the morning"; 0: none do.
std::size_t time_length(std::string_view);

}  // namespace chepiao::intents
