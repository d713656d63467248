#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "catalog/fare/rulebook.h"
#include "catalog/fare/tariff.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/language.h"
#include "sales/event/event.h"

// The conditions of a ticket, as emails and printed tickets state them.

namespace chepiao {

// False where the number says nothing: on the only bus or ferry of a departure.
bool has_coach_number(timetable const&, held_ticket const&);

// "Please carry: Senior card"; empty if the passenger's type needs no proof.
std::string proof_note(tariff const&, held_ticket const&, language);

// What the ticket never allows, however early: "Not refundable", "Not changeable". `forfeit` is the
// offer's forfeit as the reader writes money.
std::vector<std::string> restriction_notes(rulebook const&,
                                           held_ticket const&,
                                           std::string_view forfeit,
                                           language);

}  // namespace chepiao
