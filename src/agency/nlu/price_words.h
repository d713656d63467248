#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "platform/base/money.h"

namespace chepiao::intents {

// A price limit read from the start of a text.
struct price_match {
  std::string amount{};    // "1280.5"
  std::size_t length = 0;  // in bytes; 0: no match
};

// Reads from a lower-case text: "一千五以内", "不超过2000元", "超过800就不要", "if it's under
// ¥1,200". An amount in another currency is no match.
price_match read_price_limit(std::string_view text, currency);

}  // namespace chepiao::intents
