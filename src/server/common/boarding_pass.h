#pragma once

#include <optional>
#include <string>

#include "sales/command/sale_limits.h"
#include "sales/journeys/booking_view.h"
#include "server/common/ticket_papers.h"

// The boarding pass of a booking (docs/internals/adr/0051).

namespace chepiao::api {

// Whether the buyer is offered one. A pass that was issued stays valid whatever this says later.
bool has_boarding_pass(sale_limits const&, booking_view const&);

// A page for each journey that has a valid ticket; nothing without one. Blocks, and throws
// sql::error and std::runtime_error.
std::optional<std::string> boarding_passes_pdf(ticket_papers const&,
                                               booking_view const&,
                                               paper_language);

}  // namespace chepiao::api
