#pragma once

#include <span>

#include "sales/offer/ticket_price.h"

// Promo codes. They come after the other discounts, and do not reduce extras.

namespace chepiao {

// Takes a code's discount off a new order, in proportion to the fares. A percentage is rounded half
// up, once. Refusals: promo_code_not_applicable, promo_code_below_minimum.
result<void> apply_promo(promo_share const& whole, std::span<ticket_price>);

// The shares of a booking that has used a code. Each passenger's new tickets take over from those
// `replaced`, which are as they were sold. A share is earned on the code's days of travel, while
// the booking reaches its minimum. Its period of sale and its limits no longer matter.
void earn_promo(std::span<ticket_price> booking, std::span<ticket_price const> replaced);

}  // namespace chepiao
