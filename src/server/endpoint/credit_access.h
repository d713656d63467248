#pragma once

#include "platform/base/result.h"
#include "sales/command/command.h"
#include "server/endpoint/context.h"

// The check that a refund as credit reaches its buyer. Both functions block.

namespace chepiao::api {

// Whether staff have changed where the booking's emails go, and with them a voucher's code.
bool has_redirected_emails(request_context const&, order_id booking);

// Refusal: credit_not_available.
result<void> check_credit_reaches_buyer(request_context const&, refund_tickets const&);

// Whether an agency's funds paid any part of the booking, as far as the order store knows it.
bool is_paid_by_agency(request_context const&, order_id booking);

}  // namespace chepiao::api
