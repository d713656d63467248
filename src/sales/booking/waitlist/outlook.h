#pragma once

#include <cstdint>
#include <vector>

#include "sales/booking/state/book.h"
#include "sales/command/reply.h"

namespace chepiao {

// How good the chances are of an order that waits, wish by wish: an estimate by the formula of
// docs/guide/waitlist.md, from what the book knows now. Empty for an order that is not in the
// queue.
std::vector<wish_outlook> outlook_of(book const&, std::uint32_t slot);

}  // namespace chepiao
