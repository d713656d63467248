#pragma once

#include <cstdint>

#include "platform/base/money.h"
#include "sales/command/reply.h"

namespace chepiao {

// The state of an order that few orders have, and that order_row has no room for.
struct order_supplement {
  voucher_amounts vouchers{};
  std::uint8_t redemptions = 0;
  bool has_test_voucher = false;  // among those that paid for it
  minor_units reclaimed{};        // by the change that it is and by its refunds, and not returned
  minor_units uncollected{};      // the sum of theirs, as in tickets_refunded
  minor_units returned{};         // given back for its card, or of its fees
  bool keeps_places = false;      // as in exchange, like the next
  bool is_split = false;
  bool has_returned_code = false;  // of a booking's first order: its promo code's use went back
};

}  // namespace chepiao
