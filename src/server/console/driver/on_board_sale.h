#pragma once

#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "server/endpoint/context.h"
#include "server/v1/new_order.h"

// The steps that a sale on board shares with the ride of a pass. Each is decided once for the
// request's Idempotency-Key, and blocks.

namespace chepiao::api::console {

// Whether an earlier request with this key got as far as the hold.
result<bool> is_repeated_on_board(request_context const&);

inline quoted_cost exact_cost(minor_units total) {
  return {.to_pay = total, .valid_until = instant::max()};
}

// For a new guest. `has_boarded` as in hold_seats.
result<reply> hold_on_board(request_context const&,
                            v1::new_order const&,
                            quoted_cost,
                            bool has_boarded = false);

// The money is taken by now, so only a failure that a repeat can mend is passed on.
result<void> check_sale_in(request_context const&, order_view const&, instant seen_at = {});

}  // namespace chepiao::api::console
