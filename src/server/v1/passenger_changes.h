#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "back_office/order_notes/correction_log.h"
#include "contract/passenger_changes.h"
#include "contract/schemas/NameDeadline.h"
#include "server/endpoint/booking_access.h"
#include "server/v1/after_sale.h"

// Changes to the passengers of a booking. These block.

namespace chepiao::api::v1 {

// Gives the passenger of that ticket this name in the whole booking, and records it unless nothing
// changes. `staff` is none for the buyer. Refusals: as name_corrections::correct().
result<order_correction> correct_name(request_context const&,
                                      order_view const&,
                                      std::size_t ticket,
                                      std::string_view,
                                      account_id staff);

// Stores the infant as a traveller of the order's account. Refusals: ask_seller, unknown_ticket,
// and those of read_travellers().
result<after_sale_request<change_extras>> infant_request(request_context const&,
                                                         order_view const&,
                                                         contract::NewInfant const&);

// The passengers whose names the buyer can change now. Nothing if there are none.
std::optional<std::vector<contract::NameDeadline>> name_deadlines_json(request_context const&,
                                                                       found_booking const&);

}  // namespace chepiao::api::v1
