#pragma once

#include <string_view>

#include "contract/boarding.h"
#include "sales/command/reply.h"
#include "server/endpoint/endpoint_table.h"

// The boarding list and the check-in of a barcode, for gates and drivers.

namespace chepiao::api::console {

using check_in_response = with_headers<contract::BoardingTicket>;

// In the order of the view's tickets.
contract::Boarding boarding_list_json(catalog_snapshot const&, departure_id, departure_view const&);

contract::BoardingTicket boarding_ticket_json(catalog_snapshot const&,
                                              order_view const&,
                                              std::uint8_t ticket,
                                              bool is_checked_in);

// Once for each idempotency key. Does not block.
async_result<check_in_response> check_barcode_in(request_context const&,
                                                 std::string_view key,
                                                 contract::CheckIn const&);

}  // namespace chepiao::api::console
