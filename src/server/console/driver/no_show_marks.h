#pragma once

#include <span>
#include <vector>

#include "platform/base/result.h"
#include "sales/command/reply.h"
#include "server/endpoint/context.h"

// Drivers' no-show marks, which follow a ticket when the operator moves or divides it.

namespace chepiao::api::console {

// For each ticket, whether it is marked and not checked in.
std::vector<bool> no_shows_in(request_context const&, std::span<boarding_view const>);

// Removes the marks that the ticket has from the tickets that it replaces.
result<void> clear_inherited_no_show(request_context const&, departure_id, ticket_id);

// The orders whose tickets on the departure are all no-shows.
result<std::vector<order_id>> absent_orders(request_context const&, departure_id);

}  // namespace chepiao::api::console
