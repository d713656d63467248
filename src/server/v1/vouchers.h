#pragma once

#include "contract/products.h"
#include "server/endpoint/context.h"

namespace chepiao::api::v1 {

// With its code, which is secret.
contract::Voucher voucher_json(request_context const&, voucher_id, minor_units balance);
// With the balance that it has now.
async_result<contract::Voucher> find_voucher(request_context const&, voucher_id);

}  // namespace chepiao::api::v1
