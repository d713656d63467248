#pragma once

#include "catalog/timetable/timetable.h"
#include "sales/event/event.h"
#include "server/event_schema/event_list.h"

namespace chepiao::event_stream {

// Visitor that turns journal events into public ones. It has no catch-all, so a new journal event
// does not compile until it is published or left out here. Passenger ids, document hashes, staff
// ids, voucher ids and the reasons for waived fees are never published.
struct event_writer {
  event_list& out;
  timetable const& schedule;

  // order_events.cc
  void operator()(order_reserved const&) const;
  void operator()(order_cancelled const&) const;
  void operator()(order_expired const&) const;
  void operator()(payment_captured const&) const;
  void operator()(order_ticketed const&) const;
  void operator()(tickets_refunded const&) const;
  void operator()(tickets_changed const&) const;
  void operator()(order_waitlisted const&) const;
  void operator()(order_widened const&) const;
  void operator()(order_granted const&) const;
  void operator()(ticket_checked_in const&) const;
  void operator()(check_in_undone const&) const;
  void operator()(order_affected const&) const;
  void operator()(card_ordered const&) const;
  void operator()(card_issued const&) const;
  void operator()(card_refunded const&) const;
  void operator()(discount_returned const&) const;
  void operator()(sale_voided const&) const;
  void operator()(tender_corrected const&) const;
  void operator()(fee_returned const&) const;
  void operator()(tickets_compensated const&) const;
  void operator()(card_closed const&) const;
  void operator()(voucher_redeemed const&) const;
  // What a departure's event does to orders, under their own keys.
  void add_order_updates(departure_restocked const&) const;
  void add_order_updates(departure_revised const&) const;

  // departure_events.cc
  void operator()(departure_opened const&) const;
  void operator()(departure_described const&) const;
  void operator()(departure_revised const&) const;
  void operator()(departure_restocked const&) const;
  void operator()(departure_shortened const&) const;
  void operator()(departure_cancelled const&) const;
  void operator()(departure_status_set const&) const;
  void operator()(seats_blocked const&) const;
  void operator()(departure_closed const&) const;

  // payment_events.cc
  void operator()(payment_begun const&) const;
  void operator()(payment_received const&) const;
  void operator()(payment_ended const&) const;
  void operator()(order_recalled const&) const;
  void operator()(payout_settled const&) const;
  void operator()(reversal_recorded const&) const;

  // operation_events.cc
  void operator()(balance_changed const&) const;
  void operator()(voucher_adjusted const&) const;
  void operator()(day_closed const&) const;
  void operator()(catalog_activated const&) const;
  void operator()(hall_opened const&) const;
  void operator()(hall_closed const&) const;
  void operator()(promo_code_defined const&) const;

  // The engine's own housekeeping.
  void operator()(keys_forgotten const&) const {}
  void operator()(orders_settled const&) const {}
  void operator()(payments_forgotten const&) const {}
  void operator()(payments_archived const&) const {}
  void operator()(payment_restored const&) const {}
  void operator()(student_trips_forgotten const&) const {}
  void operator()(waitlist_served const&) const {}
  void operator()(disruption_served const&) const {}
  void operator()(catalog_followed const&) const {}
};

}  // namespace chepiao::event_stream
