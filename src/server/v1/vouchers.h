#pragma once

#include "contract/products.h"
#include "server/endpoint/context.h"

namespace chepiao::api::v1 {

class promo_guesses;

// The voucher of a typed code. Refusals: unknown_voucher, and rate_limited after too many of those.
api_result<voucher_id> typed_voucher(request_context const&,
                                     promo_guesses&,
                                     contract::VoucherCode const&);
// With its code, which is secret.
contract::Voucher voucher_json(request_context const&, voucher_id, minor_units balance);
// With the balance that it has now.
async_result<contract::Voucher> find_voucher(request_context const&, voucher_id);

}  // namespace chepiao::api::v1
