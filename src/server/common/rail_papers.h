#pragma once

#include <cstddef>
#include <optional>

#include "catalog/timetable/timetable.h"
#include "retail/documents/rail_ticket.h"
#include "sales/command/reply.h"

namespace chepiao::api {

// A ticket in the words of European railways, without names; nothing if its route is unknown.
// Requires a ticket of the order.
std::optional<rail_ticket> rail_ticket_of(timetable const&, order_view const&, std::size_t ticket);

}  // namespace chepiao::api
