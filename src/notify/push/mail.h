#pragma once

#include <memory>

#include "notify/outbox/carrier.h"
#include "notify/push/kind.h"
#include "notify/push/notifier.h"

namespace chepiao::channels {

// Throws std::invalid_argument, naming the key.
std::unique_ptr<outbound::carrier> mail_carrier(values const&, notifier::parts const&);
outbound::mail mail_of(message const&, values const&, outbound::language, instant now);

}  // namespace chepiao::channels
