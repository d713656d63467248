#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/watch/wire_order.h"

// Orders in words: for people, and to know again later what was asked for.

namespace chepiao::upstream {

// Between the trains of one journey, and the numbers of the orders that a host made of it.
inline constexpr auto kAnd = std::string_view{" + "};

std::string names_of(std::vector<listed_person> const&);
std::string journey_text(order_wish const&);
std::string rides_text(own_order const&);
// "G1 2026-12-24", with a change "G1 2026-12-24 + G3 2026-12-24".
std::string asked_text(order_wish const&);
// The names that a search may list a ticket's train under: a ticket for "K101/K104" is one for
// K101.
std::vector<std::string> listed_names_of(own_ride const&);
// What of such a text the order does not hold.
std::vector<std::string> missing_in(own_order const&, std::string_view asked);
bool holds_some_of(own_order const&, std::string const& asked);
// "E1" is among "E1 + E2", which a host may make of one journey.
bool is_among(std::string const& number, std::string const& numbers);

}  // namespace chepiao::upstream
