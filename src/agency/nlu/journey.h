#pragma once

#include <string>
#include <vector>

#include "agency/nlu/heard.h"
#include "agency/nlu/proposal.h"

namespace chepiao::intents {

// Codes of stations; empty: unsaid.
struct journey {
  std::string from{};
  std::string to{};
};

// From where to where it may go, at most kProposalsMax, the likeliest first; at least one, which
// may be empty. Of a city's stations those where the train calls, where one was named.
std::vector<journey> journeys_in(heard const&, surroundings const&);

}  // namespace chepiao::intents
