#pragma once

#include <vector>

#include "agency/host/turn.h"
#include "identity/accounts/identity.h"
#include "sales/command/command.h"

// The passengers of a new booking, as the sales engine and the accounts take them.

namespace chepiao::host {

// Their types are those that were entered. Somebody without one whose identity number has a child's
// age is a child, if the party has a companion for them. The documents may still be missing.
std::vector<traveller> travellers_of(turn const&, draft const&);

// With made-up ids, which do for a quote.
std::vector<passenger_ref> passengers_of(turn const&, draft const&);

}  // namespace chepiao::host
