#pragma once

#include <map>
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
// The time of day of minutes that may be outside the day: "16:10".
std::string time_of_day_text(int minutes);
// The facts of a notification about a late or early train; none if it is on time.
std::map<std::string, std::string> delay_facts(train_row const&);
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
// Whether the order is one of these, or a change of one.
bool belongs_to(own_order const&, std::string const& numbers);

// As journey_text, for an order that the server lists.
std::string ticket_text(own_order const&);
// The reference, amount and deadline of an unpaid order, as far as the server gives them.
readable_message payment_text(own_order const&);
// A log message, and the facts of a notification, that ask to pay the order.
std::string payment_message(own_order const&, std::string const& journey);
std::map<std::string, std::string> payment_facts(own_order const&);

}  // namespace chepiao::upstream
