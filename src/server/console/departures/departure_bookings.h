#pragma once

#include <set>
#include <span>
#include <utility>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "contract/schemas/UnreachableBookings.h"
#include "identity/accounts/reach.h"
#include "platform/base/result.h"
#include "sales/read_model/order_store.h"
#include "server/common/past_orders.h"
#include "server/endpoint/context.h"

// The bookings that a change to a departure concerns, and how their buyers are reached, for the API
// and the command line. These block, and refuse while the read models are behind.

namespace chepiao::api::console {

struct booking_sources {
  timetable const& schedule;
  reporting_store& index;
  v1::past_orders history;
  order_store& orders;
  identity const& accounts;
  outbound::letter_box const* box;  // as for reach_of()
};
booking_sources booking_sources_of(request_context const&);

struct departure_booking {
  order_id booking;
  account_id account{};
  leg_facts leg;
  std::set<std::pair<passenger_id, document_hash>> passengers{};
  reach buyer{};
};

// Those with a valid ticket, or one that was lost when the departure was cancelled or shortened.
// Refusal: unknown_departure.
result<std::vector<departure_booking>> bookings_of_departure(booking_sources const&, departure_id);

contract::UnreachableBooking unreachable_booking_json(identity const&, departure_booking const&);

// Of those bookings, the ones that get no message. An unknown departure has none.
result<contract::UnreachableBookings> unreachable_bookings(booking_sources const&,
                                                           std::span<departure_id const>);

}  // namespace chepiao::api::console
