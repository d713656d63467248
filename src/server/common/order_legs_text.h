#pragma once

#include <string>

#include "sales/command/reply.h"
#include "server/common/wire_names.h"

// JSON for the trains of an order: what was sold, and how it runs now.

namespace chepiao::api {

// The members of schema Ticket from `service` to `schedule_change`, each after a comma.
void append_ticket_route(std::string&, wire_names const&, ticket_route const&);

// The members of schema OrderLeg, without braces. `leg` counts from 0.
void append_order_leg_fields(
    std::string&, wire_names const&, std::size_t leg, departure_id, ticket_route const&);

// An array of schema OrderLeg.
void append_order_legs(std::string&, wire_names const&, order_view const&);

}  // namespace chepiao::api
