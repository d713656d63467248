#pragma once

#include <span>
#include <vector>

#include "contract/schemas/Booking.h"
#include "server/endpoint/booking_access.h"
#include "server/endpoint/order_access.h"

// Bookings and their parts in responses.

namespace chepiao::api::v1 {

// Blocks.
contract::Booking booking_json(request_context const&,
                               found_booking const&,
                               passenger_names = passenger_names::whole);

// Schema BookingLeg.
std::vector<contract::rendered_json> journey_legs_json(public_context const&,
                                                       std::span<journey_leg const>);
std::vector<contract::text> ticket_ids_json(std::span<ticket_id const>);
std::vector<contract::RefundShare> refund_shares_json(request_context const&,
                                                      std::span<funding_share const>,
                                                      currency,
                                                      std::span<voucher_id const> unusable = {});
contract::StatementLine money_line_json(public_context const&, money_line const&);

// What the former system called an imported booking. Blocks.
std::optional<contract::text> former_reference_json(request_context const&, order_id booking);

}  // namespace chepiao::api::v1
