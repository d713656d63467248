#pragma once

#include <vector>

#include "sales/booking/state/book.h"
#include "sales/command/boarding_passes.h"
#include "sales/offer/rules.h"

namespace chepiao {

// The passes that a driver may accept on the departure without asking the server: their product
// allows it, and they are paid for, not blocked, valid there and not used up. At most 5,000.
std::vector<boarding_passes> find_boarding_passes(book const&,
                                                  selling_rules const&,
                                                  departure_id,
                                                  bool accepts_test_passes);

}  // namespace chepiao
