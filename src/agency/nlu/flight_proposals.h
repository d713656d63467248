#pragma once

#include <vector>

#include "agency/nlu/heard.h"
#include "agency/nlu/proposal.h"
#include "platform/base/service_day.h"

// Proposals for a sentence that was read as one about flights.

namespace chepiao::intents {

// Whether the words themselves say which it is about.
struct mode_evidence {
  bool air = false;
  bool rail = false;
};
mode_evidence evidence_in(heard const&);

// Decides for each code such as CA1501 whether it is a flight or the PNR, and moves PNRs to
// `codes`. Drops operations on a booking from a sentence that only describes a trip.
void resolve_codes(heard&);

// Whether any of `codes` is not an office.
bool names_pnr(heard const&);

// A search or a booking, the likeliest first; none if the sentence describes no trip.
std::vector<proposal> flight_proposals(heard const&, service_day today);

}  // namespace chepiao::intents
