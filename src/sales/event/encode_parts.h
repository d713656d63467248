#pragma once

#include <cstdint>
#include <vector>

#include "sales/event/record.h"
#include "sales/event/wire_write.h"

// Messages of proto/event.proto, written. Private to this room.

namespace chepiao {

inline std::int64_t to_ms(instant at) {
  return at.time_since_epoch().count();
}

// As a message in that field; bytes as they are.
void put(wire_writer&, int field, order_id const&);
void put(wire_writer&, int field, departure_id const&);
void put(wire_writer&, int field, std::vector<std::uint8_t> const&);
void put(wire_writer&, int field, held_ticket const&);
void put(wire_writer&, int field, exchange const&);
void put(wire_writer&, int field, minor_units);
void put(wire_writer&, int field, hall_admission const&);
void put(wire_writer&, int field, payment_id const&);
void put(wire_writer&, int field, currency const&);
void put(wire_writer&, int field, waiting_wish const&);
void put(wire_writer&, int field, dated_itinerary const&);
void put(wire_writer&, int field, leg_facts const&);
void put(wire_writer&, int field, departure_status const&);
void put(wire_writer&, int field, seat_block const&);
void put(wire_writer&, int field, promo_use const&);

// The fields of an event's own message.
void put_fields(wire_writer&, departure_opened const&);
void put_fields(wire_writer&, departure_closed const&);
void put_fields(wire_writer&, departure_cancelled const&);
void put_fields(wire_writer&, departure_shortened const&);
void put_fields(wire_writer&, departure_restocked const&);
void put_fields(wire_writer&, disruption_served const&);
void put_fields(wire_writer&, ticket_checked_in const&);
void put_fields(wire_writer&, hall_opened const&);
void put_fields(wire_writer&, hall_closed const&);
void put_fields(wire_writer&, order_waitlisted const&);
void put_fields(wire_writer&, order_granted const&);
void put_fields(wire_writer&, waitlist_served const&);
void put_fields(wire_writer&, order_widened const&);
void put_fields(wire_writer&, payment_begun const&);
void put_fields(wire_writer&, payment_received const&);
void put_fields(wire_writer&, payment_ended const&);
void put_fields(wire_writer&, payout_settled const&);
void put_fields(wire_writer&, reversal_recorded const&);
void put_fields(wire_writer&, payments_forgotten const&);
void put_fields(wire_writer&, balance_changed const&);
void put_fields(wire_writer&, day_closed const&);
void put_fields(wire_writer&, catalog_activated const&);
void put_fields(wire_writer&, catalog_followed const&);
void put_fields(wire_writer&, departure_described const&);
void put_fields(wire_writer&, departure_revised const&);
void put_fields(wire_writer&, departure_status_set const&);
void put_fields(wire_writer&, seats_blocked const&);
void put_fields(wire_writer&, order_affected const&);
void put_fields(wire_writer&, promo_code_defined const&);

}  // namespace chepiao
