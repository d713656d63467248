#pragma once

#include <span>

#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/promo_codes.h"
#include "sales/command/command.h"

namespace chepiao {

// Checks that the order may use the code, and takes the discount off its tickets in proportion to
// their prices. Fees, refunds and invoices then need not know of it. Refusals, for the field
// "promo_code": those of sales/command/promo_refusals.h that concern a buyer.
result<void> apply_promo_code(promo_codes const&, promo_claim const&, instant now, order_reserved&);

// The terms of the code, if the account may use it now.
result<promo_terms> claim_promo_code(promo_codes const&,
                                     promo_claim const&,
                                     account_id,
                                     instant now);

minor_units total_price(std::span<held_ticket const>);

// More than nothing. Refusals: promo_code_not_applicable, promo_code_below_minimum.
result<minor_units> discount_on(promo_terms const&, std::span<held_ticket const>, currency);

// Requires a discount of more than nothing and at most the tickets' total.
void spread_discount(minor_units discount, std::span<held_ticket>);

}  // namespace chepiao
