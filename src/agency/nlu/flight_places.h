#pragma once

#include "agency/nlu/flight_term.h"

namespace chepiao::intents {

// Reads an airport by name or code. A code that the table lacks counts where a place must stand.
// Of a pair such as PEKSHA, each call reads one half.
flight_term read_airport_term(term_context const&);

// Reads a word that links airports: "从", "飞", "via", a dash.
flight_term read_route_term(term_context const&);

}  // namespace chepiao::intents
