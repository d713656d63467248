#pragma once

#include "sales/command/reply.h"
#include "server/endpoint/endpoint_table.h"

// Notices to the owner of a PNR, or to a reseller, of what staff did to their booking. The journal
// does not say who asked for these steps, so the request that takes one announces it. They block.
// A failure is logged and does not fail the request, whose step has been taken.

namespace chepiao::api::console {

// `asked_at` is from before the command was submitted.
void announce_staff_refund(request_context const&, reply const&, instant asked_at);
// Does nothing unless the order is a change that is complete.
void announce_staff_change(request_context const&, order_view const&);
void announce_name_correction(request_context const&, order_view const&, passenger_id);

}  // namespace chepiao::api::console
