#pragma once

#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/promo_codes.h"
#include "sales/command/command.h"

namespace chepiao {

// Checks that the order may use the code, and takes the discount off its tickets in proportion to
// their prices. Fees, refunds and invoices then need not know of it. Refusals, for the field
// "promo_code": those of sales/command/promo_refusals.h that concern a buyer.
result<void> apply_promo_code(promo_codes const&, promo_claim const&, instant now, order_reserved&);

}  // namespace chepiao
