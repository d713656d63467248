#pragma once

#include <string>

#include "identity/accounts/reach.h"
#include "notify/outbox/letter.h"

namespace chepiao {

struct recipient {
  std::string address;
  outbound::language speaks{};
  bool is_channel = false;     // a push channel, not a mailbox
  bool is_unverified = false;  // as in reach
};

inline recipient recipient_of(reach const& person) {
  return {
      .address = person.address, .speaks = person.speaks, .is_unverified = person.is_unverified};
}

}  // namespace chepiao
