#pragma once

#include <string_view>

#include "identity/accounts/identity.h"
#include "platform/http_server/server.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"

// Responses that the buyer's and the staff's refund and change routes share.

namespace chepiao::api::v1 {

// The refusal for an order that has left the engine: the one it got while it was there.
refusal_id too_late(refund_tickets const&, order_status);
refusal_id too_late(change_tickets const&, order_status);

// 200 with the cost, and a token that holds the same request to it.
http::response quote_answer(identity const&,
                            quote_view const&,
                            std::string_view subject,
                            seconds lifetime);

}  // namespace chepiao::api::v1
