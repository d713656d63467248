#pragma once

#include <string>

#include "notify/outbox/letter.h"

namespace chepiao {

struct recipient {
  std::string address;
  outbound::language speaks{};
};

}  // namespace chepiao
