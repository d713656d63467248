#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "catalog/timetable/timetable.h"
#include "notify/outbox/letter.h"
#include "sales/command/reply.h"

namespace chepiao {

// "G1 北京南 – 上海虹桥, 2026-11-23 07:00"; only the day if the leg is unknown. Stations are named
// in the language given.
std::string journey_of(timetable const&, leg_facts const&, outbound::language);
// The same for emails: "G1 Aton – Bton, Mon 23 Nov 2026, 07:00".
std::string local_journey(timetable const&, leg_facts const&, outbound::language);
// For a text message, with the time first: "23 Nov 07:00 G1 Aton – Bton".
std::string short_journey(timetable const&, leg_facts const&, outbound::language);

// A waitlist request's choice on this departure, or else its first. Requires that it has one.
leg_facts waitlisted_leg(std::span<waiting_wish const>, std::optional<departure_id>);

// Where and when these tickets lead, a leg after the other; without any yet, waitlisted_leg().
std::string journey_of(timetable const&,
                       order_view const&,
                       ticket_mask tickets,
                       outbound::language,
                       std::optional<departure_id> = {});

// Until when an order is to be paid: "2026-11-22 12:00", by the clock where the journey begins.
std::string deadline_of(timetable const&, order_view const&, language);

}  // namespace chepiao
