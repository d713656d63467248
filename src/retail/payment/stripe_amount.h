#pragma once

#include <cstdint>
#include <optional>

#include "platform/base/money.h"

// Conversion between stored amounts and those of Stripe's API, whose decimals are not always the
// ISO 4217 ones (https://docs.stripe.com/currencies). It never rounds.

namespace chepiao::payment {

// Nothing if Stripe cannot move exactly this amount.
std::optional<std::int64_t> to_stripe_amount(minor_units, currency);
// Nothing if it is negative, too large, or no whole number of minor units.
std::optional<minor_units> from_stripe_amount(std::int64_t, currency);

// Whether the two use different decimals for this currency.
bool stripe_rescales(currency);

}  // namespace chepiao::payment
