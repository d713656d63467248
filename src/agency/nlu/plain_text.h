#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace chepiao::intents {

// At most kSaidMax bytes of proper UTF-8, with signs of ASCII where their wide forms stood, and
// no control character but the line feed.
std::string plain_text(std::string_view said);

// A plain text in lower case and simplified characters, with every character at the same position.
std::string matching_form(std::string_view plain);

// A PNR that was spelled, "k q 7 f 3 m" or "k q 七 f 三 m", in front of a text in small letters.
struct code_read {
  std::string text{};      // "KQ7F3M"
  std::size_t length = 0;  // bytes that it takes; 0: there is none
};
code_read spelled_code(std::string_view);

}  // namespace chepiao::intents
