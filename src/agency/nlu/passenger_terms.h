#pragma once

#include <cstdint>
#include <string_view>

#include "agency/nlu/flight_term.h"

namespace chepiao::intents {

// "INF" under two years, "CHD" under twelve, else "ADT".
std::string_view passenger_type_at_age(std::uint32_t years);

// Reads what is said about air passengers: "儿童", "两个成人", "2大", "5 years old",
// "护照EA1234567".
flight_term read_passenger_term(term_context const&);

}  // namespace chepiao::intents
