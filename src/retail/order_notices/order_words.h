#pragma once

#include <cstdint>
#include <string>

#include "catalog/timetable/timetable.h"
#include "notify/outbox/letter.h"
#include "platform/base/money.h"
#include "sales/read_model/order_store.h"

namespace chepiao {

// "CNY 553.00"
std::string words_of(minor_units, currency const&);

// "2026-11-23 07:00"
std::string clock_of(instant, seconds utc_offset);

// "G1 北京南 – 上海虹桥, 2026-11-23 07:00"; only the day if the leg is unknown. Stations are named
// in the language given.
std::string journey_of(leg_facts const&, outbound::language);
// Likewise, from the timetable: for what nobody has ordered.
std::string journey_of(
    timetable const&, departure_id, stop_index from, stop_index to, outbound::language);

// Where and when these tickets lead, a leg after the other; without any yet, what the order waits
// for most.
std::string journey_of(stored_order const&, std::uint64_t tickets, outbound::language);

// Until when an order is to be paid: "2026-11-22 12:00", by the clock where the journey begins.
std::string deadline_of(timetable const&, stored_order const&);

}  // namespace chepiao
