#pragma once

#include <cstdint>
#include <string_view>

#include "agency/host/turn.h"

namespace chepiao::host {

pnr_origin origin_of(pnr const&, numbers const&);

// Whether it is the typist's, or shared with them. What the office may do is checked separately.
bool is_for_typist(turn const&, pnr const&);

// The booking with its order as both are now. Every command reads a booking through this. Refusals:
// no_pnr, also for one that never came to be; needs_authority; pnr_not_yours.
asked<draft> read_booking(turn const&, pnr);
asked<draft> read_booking(turn const&, std::string_view code);

// A ticket and the booking that it is in now. Refusal: no_ticket.
struct found_ticket {
  draft booking;
  pnr_ticket ticket;
};
asked<found_ticket> find_ticket(turn const&, std::string_view number);

// The booking that a command is about: the one named, or the one at hand, as it is now.
asked<draft> booking_meant(turn const&, std::string_view code);

}  // namespace chepiao::host
