#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "sales/command/command.h"
#include "server/common/json_body.h"

namespace chepiao::api::v1 {

// Refusals of all: unauthenticated, unknown_order (not an order's id), those of a body,
// unknown_ticket, quote_invalid.

// The field ticket_ids, where it is there: places in the order, rising, each once.
result<std::vector<std::uint8_t>> read_ticket_ids(json_fields const&, order_id);

// Of POST /orders/{id}/refunds and refund-quotes.
struct refund_wanted {
  refund_tickets asked;
  std::string subject;  // what a quote is about: who, what, which order and tickets
  std::string meaning;  // canonical text of the body
};
result<refund_wanted> read_refund(identity const&, http::request const&);

// Of POST /orders/{id}/changes and change-quotes; the new order's id is the caller's to draw. Also
// refusals of a leg.
struct change_wanted {
  change_tickets asked;
  std::string subject;
  std::string meaning;
};
result<change_wanted> read_change(timetable const&, identity const&, http::request const&);

}  // namespace chepiao::api::v1
