#pragma once

#include <string_view>
#include <vector>

#include "sales/event/message_fields.h"
#include "sales/event/record.h"

// Decoders of the messages of proto/event.proto, each from the bytes of its fields. They throw
// corrupt_bytes. Private to this library.

namespace chepiao::field {

order_id decode_order_id(std::string_view);
departure_id decode_departure_id(std::string_view);
held_ticket decode_ticket(std::string_view);
hall_admission decode_admission(std::string_view);
waiting_wish decode_waitlist_option(std::string_view);
dated_itinerary decode_route(std::string_view);
leg_facts decode_leg(std::string_view);
departure_status decode_status(std::string_view);
seat_block decode_seat_block(std::string_view);
promo_use decode_promo_use(std::string_view);

departure_opened decode_departure_opened(std::string_view);
order_reserved decode_order_reserved(std::string_view);
order_cancelled decode_order_cancelled(std::string_view);
order_expired decode_order_expired(std::string_view);
payment_captured decode_payment_captured(std::string_view);
order_ticketed decode_order_ticketed(std::string_view);
tickets_refunded decode_tickets_refunded(std::string_view);
departure_closed decode_departure_closed(std::string_view);
orders_settled decode_orders_settled(std::string_view);
tickets_changed decode_tickets_changed(std::string_view);
order_waitlisted decode_order_waitlisted(std::string_view);
order_granted decode_order_granted(std::string_view);
order_affected decode_order_affected(std::string_view);
promo_code_defined decode_promo_code_defined(std::string_view);

// Messages that are a choice between kinds of event. Each appends one.
void decode_waitlist_changed(std::string_view, std::vector<event>&);
void decode_departure_changed(std::string_view, std::vector<event>&);
void decode_money_moved(std::string_view, std::vector<event>&);
void decode_hall_changed(std::string_view, std::vector<event>&);
void decode_catalog_changed(std::string_view, std::vector<event>&);

template <typename Event>
Event decode_empty(std::string_view bytes) {
  require(bytes.empty(), "event: a field that this release does not know");
  return {};
}

template <int Number>
auto order(order_id& out) {
  return single<Number, decode_order_id>(out, "event: no order id");
}

template <int Number>
auto departure(departure_id& out) {
  return single<Number, decode_departure_id>(out, "event: no departure id");
}

// Reads a choice, of whose entries exactly one must append to `out`.
template <typename... Entries>
[[gnu::always_inline]] inline void read_one_event(std::string_view bytes,
                                                  std::vector<event>& out,
                                                  Entries&&... entries) {
  auto const before = out.size();
  read_message(bytes, entries...);
  require(out.size() > before, other_kinds::kError);
  require(out.size() == before + 1, "event: of two kinds");
}

}  // namespace chepiao::field
