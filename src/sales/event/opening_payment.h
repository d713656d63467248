#pragma once

#include <cstdint>

#include "platform/base/ids.h"

// The payment of an imported order. It is a counter payment, so that staff can pay its refunds out,
// but its money went to the operator's former system and never into a drawer.

namespace chepiao {

// Its upper half is empty, unlike that of any agency's payment.
inline constexpr auto kOpeningPaymentMark = std::uint64_t{0x09E2'1B61};

constexpr payment_id opening_payment(order_id order) {
  return {.high = kOpeningPaymentMark, .low = order.high ^ order.low};
}

constexpr bool is_opening_payment(payment_id id) {
  return id.high == kOpeningPaymentMark;
}

}  // namespace chepiao
