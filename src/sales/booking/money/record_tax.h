#pragma once

#include <span>

#include "sales/event/event.h"
#include "sales/offer/rules.h"

namespace chepiao {

// Gives the tickets and passes that a decision sells their tax. It runs after every decision, so no
// way of selling can leave it out.
void record_tax(selling_rules const&, std::span<event>, instant now);

}  // namespace chepiao
