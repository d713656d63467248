#pragma once

#include "notify/outbox/letter.h"
#include "platform/base/instant.h"

namespace chepiao::outbound {

// Somebody waits for these in front of a page, or has only minutes to act on them.
bool is_urgent(letter_kind);

// Until when it is worth sending: as long as its code is good, half an hour for what a watch job
// has found or as long as that is held, or three days.
instant worth_until(letter const&, instant now);

}  // namespace chepiao::outbound
