#pragma once

#include <cstddef>
#include <functional>
#include <string>

#include "platform/base/instant.h"

namespace chepiao::http {

// This side of a conversation in texts: one is heard, it is answered, and only then the next one is
// listened to. So nothing piles up here, whatever a client sends at once or does not read. Over a
// WebSocket a text is a message, over a server of lines it is a line.
struct talk {
  struct answer {
    std::string text = {};
    bool is_last = false;  // the conversation ends with it
  };
  using teller = std::move_only_function<void(answer)>;

  // On a thread of the server: must not block. Answer once, from any thread, also within the call;
  // whoever drops the teller or throws ends the conversation. Goes with the connection.
  std::move_only_function<void(std::string text, teller)> hear;
  std::size_t text_max =
      65'536;  // bytes. A longer message ends it, of a longer line comes one more
  milliseconds first_deadline{600'000};  // for the first text
  milliseconds idle_deadline{600'000};   // from an answer to the next text
  std::string greeting = {};             // what is said before anything was heard; empty: nothing
  std::string protocol = {};             // that was agreed upon for a WebSocket; empty: none
};

}  // namespace chepiao::http
