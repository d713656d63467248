#pragma once

#include <string>
#include <string_view>

#include "notify/outbox/letter.h"

namespace chepiao::outbound {

// What is left of a letter for those who look after it.
struct letter_trace {
  std::string to;            // masked
  std::string said;          // by the mail server
  std::string title = {};    // of a push message
  std::string booking = {};  // the reference, if it is about one
};

// As bytes to be sealed, and back. The latter throws corrupt_bytes.
std::string bytes_of(letter const&);
letter letter_in(std::string_view bytes);
std::string bytes_of(letter_trace const&);
letter_trace trace_in(std::string_view bytes);

}  // namespace chepiao::outbound
