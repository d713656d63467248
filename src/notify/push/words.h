#pragma once

#include <string>

#include "notify/outbox/letter.h"
#include "notify/push/notice.h"

namespace chepiao::channels {

struct words {
  std::string title;  // built-in ones have at most 32 bytes, which every service takes
  std::string text;   // lines
};

// `with_picture`: it is shown beside them.
words words_of(notice const&, outbound::language, bool with_picture);

}  // namespace chepiao::channels
