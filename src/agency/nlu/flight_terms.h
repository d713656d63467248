#pragma once

#include "agency/nlu/flight_term.h"

namespace chepiao::intents {

// Reads the longest flight term at a position of a sentence. Its length is 0 if there is none.
flight_term read_flight_term(term_context const&);

}  // namespace chepiao::intents
