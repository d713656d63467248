#include "sales/booking/passes.h"

#include <algorithm>
#include <utility>

#include "sales/booking/sandbox_orders.h"

namespace chepiao {

card_row const* find_open_pass(book const& b, order_id id) {
  auto const* const card = b.cards().find(b.slot_of(id));
  return card != nullptr && card->is_open && card->terms.kind == product_kind::pass ? card
                                                                                    : nullptr;
}

document_hash document_of_pass(order_id id, card_terms const& terms) {
  return terms.document != document_hash{}
             ? terms.document
             : document_hash{std::max(mixed(mixed(id.high) ^ id.low), std::uint64_t{1})};
}

bool identify_holder(book const& b, passenger_ref& who, sales_channel channel) {
  auto const* const card = who.pass ? find_open_pass(b, *who.pass) : nullptr;
  if (card == nullptr) {
    return false;
  }
  auto const& terms = card->terms;
  auto const is_holder = who.passenger == terms.holder ||
                         (terms.document == document_hash{} ? channel == sales_channel::counter
                                                            : who.document == terms.document);
  if (is_holder) {
    who.document = document_of_pass(*who.pass, terms);
  }
  return is_holder;
}

bool is_pass_valid(card_terms const& terms, timetable const& schedule, leg_place const& place) {
  auto const day = boarding_day(*place.train, place.id, place.stops.from);
  return terms.first_day <= day && day <= terms.last_day &&
         is_in_scope(terms.scope, ride_of(schedule, place));
}

void pay_with_pass(pricing const& at, order_id pass, held_ticket& ticket) {
  auto const slot = at.state.slot_of(pass);
  auto const& terms = at.state.cards().find(slot)->terms;
  set_fare(at, at.rules.products->default_fare(), ticket);
  auto& offer = ticket.offer.edit();
  offer.product = {};
  offer.is_outside_contingent = false;
  offer.pass = pass_use{.pass = pass,
                        .name = terms.name,
                        .fare = std::exchange(ticket.price, minor_units{}),
                        .takes_ride = at.begins_leg(ticket),
                        .is_test = is_test_order(at.state, slot, order_status::ticketed)};
  ticket.rules = rules_for(at, ticket, terms.name.code);
}

}  // namespace chepiao
