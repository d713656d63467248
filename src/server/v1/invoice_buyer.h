#pragma once

#include "contract/schemas/InvoiceBuyer.h"
#include "server/endpoint/context.h"
#include "server/v1/invoice_maker.h"

namespace chepiao::api::v1 {

// A buyer's details, checked and in their normal form. Refusal: invalid_field.
result<invoice_request> invoice_buyer_of(request_context const&, contract::InvoiceBuyer const&);

}  // namespace chepiao::api::v1
