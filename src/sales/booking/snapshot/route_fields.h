#pragma once

#include <vector>

#include "platform/base/bytes.h"
#include "sales/event/departure_status.h"
#include "sales/event/itinerary.h"

// The snapshot encoding of routes, statuses and blocked seats. Readers throw corrupt_bytes.

namespace chepiao {

void put_flag(byte_writer&, bool);
bool get_flag(byte_reader&);

void put(byte_writer&, itinerary const&);
itinerary get_itinerary(byte_reader&);

void put(byte_writer&, leg_facts const&);
leg_facts get_leg(byte_reader&);

void put(byte_writer&, departure_status const&);
departure_status get_status(byte_reader&);

void put(byte_writer&, std::vector<seat_block> const&);
std::vector<seat_block> get_blocks(byte_reader&);

}  // namespace chepiao
