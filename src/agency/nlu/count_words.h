#pragma once

#include <string_view>

#include "agency/nlu/number_words.h"

namespace chepiao::intents {

// How many tickets or people, in front of a text in small letters: "2张", "三个人", "two tickets",
// "for two".
number_read read_count(std::string_view);

}  // namespace chepiao::intents
