#pragma once

#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "retail/documents/paper_invoice.h"

namespace chepiao::api::v1 {

// The buyer in the body of PUT /orders/{id}/invoice, normalised. Refusals: those of parse_body, and
// invalid_field with the reason.
result<invoice_party> read_invoice_buyer(http::request const&);

}  // namespace chepiao::api::v1
