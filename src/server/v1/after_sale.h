#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contract/schemas/BookingChange.h"
#include "contract/schemas/Quote.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "server/endpoint/booking_access.h"
#include "server/endpoint/order_access.h"

// What the buyer's and the staff's refunds and changes share.

namespace chepiao::api::v1 {

// The field `ticket_ids` as positions in the order, rising, each once. Refusal: unknown_ticket.
result<std::vector<std::uint8_t>> ticket_positions(
    std::optional<std::vector<contract::text>> const& ticket_ids, order_id);

template <typename Command>
struct after_sale_request {
  Command command;
  std::string subject;  // what a quote is about: who, what, which order and tickets
  std::string meaning;  // canonical text of the body, for the idempotency digest
};

// These read the body, a NewRefund or NewChange, for the caller's account and the order in the
// path. The caller sets the id of a change's new order. Refusals: unknown_order, those of a body
// and of a leg, unknown_ticket, quote_invalid.
result<after_sale_request<refund_tickets>> read_refund(request_context const&);
result<after_sale_request<change_tickets>> read_change(request_context const&);
result<after_sale_request<change_extras>> read_extras_change(
    request_context const&);  // ExtrasChange

// The same for a BookingRefund or BookingChange, and for the booking's owner.
result<after_sale_request<refund_tickets>> read_booking_refund(request_context const&,
                                                               found_booking const&);
result<after_sale_request<change_tickets>> read_booking_change(request_context const&,
                                                               found_booking const&);
result<after_sale_request<change_tickets>> booking_change_of(request_context const&,
                                                             found_booking const&,
                                                             contract::BookingChange const&);

// Does not block. `meaning` is as in after_sale_request.
async_result<order_response> submit_extras_change(request_context const&,
                                                  change_extras const&,
                                                  std::string_view key,
                                                  std::string_view meaning);

// The caller's admission for all new legs. Refusals: waiting_room, admission_invalid.
result<std::optional<hall_admission>> admission_for(request_context const&, change_tickets const&);

// The refusal for an order that has left the engine: the one it got while it was there.
refusal_id too_late(refund_tickets const&, order_status);
refusal_id too_late(change_tickets const&, order_status);
refusal_id too_late(change_extras const&, order_status);

// The cost, with a token that holds the same request to it.
contract::Quote quote_json(request_context const&, quote_view const&, std::string_view subject);

}  // namespace chepiao::api::v1
