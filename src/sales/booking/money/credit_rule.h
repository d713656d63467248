#pragma once

#include <cstdint>

#include "sales/booking/state/book.h"

namespace chepiao {

// Whether the payments of this order's booking allow a refund as credit.
bool allows_credit(book const&, std::uint32_t slot);

}  // namespace chepiao
