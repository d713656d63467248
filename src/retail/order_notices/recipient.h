#pragma once

#include <string>

#include "notify/outbox/letter.h"

namespace chepiao {

struct recipient {
  std::string address;
  outbound::language speaks{};
  bool is_channel = false;  // a push channel, not a mailbox
};

}  // namespace chepiao
