#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "notify/outbox/letter.h"
#include "platform/base/instant.h"

namespace chepiao::outbound {

struct mail {
  std::string from;  // addresses alone
  std::string to;
  std::string message;  // mail_message()
  // What it says, for carriers that say it in words of their own.
  std::string id = {};  // of letters and digits; the same when it is sent again
  letter about = {};
};

// What came of one attempt.
struct receipt {
  enum class outcome : std::uint8_t { taken, try_again, refused };
  // What stands in the way, with try_again. All but the first hold for other messages too, and
  // an `unclear` refusal may.
  enum class obstacle : std::uint8_t { recipient, rate, connections, server, unclear };
  outcome is{};
  std::string said;             // the server's last words, or what went wrong; may name the address
  milliseconds retry_after{0};  // with try_again: the receiver wants no attempt before this delay
  bool is_gone = false;         // with refused: the fault is in the address, not in the message
  obstacle because = obstacle::recipient;
};

// Who takes letters away.
class carrier {
 public:
  using on_receipt = std::move_only_function<void(receipt)>;
  virtual ~carrier() = default;
  // The callback runs exactly once, perhaps within the call, on any thread; it must not block or
  // throw.
  virtual void carry(mail, on_receipt) = 0;
};

}  // namespace chepiao::outbound
