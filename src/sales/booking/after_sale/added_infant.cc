#include "sales/booking/after_sale/added_infant.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "sales/booking/after_sale/check_children.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/booking/orders/check_passengers.h"
#include "sales/command/expected_times.h"
#include "sales/command/refusals.h"
#include "sales/offer/party.h"
#include "sales/offer/passenger_rules.h"
#include "sales/offer/sale_terms.h"

namespace chepiao {
namespace {

// The valid tickets of the order's booking.
std::vector<ticket_row> live_tickets_of_booking(book const& b, order_id order) {
  auto out = std::vector<ticket_row>{};
  for (auto const slot : booking_slots(b, b.slot_of(order))) {
    auto const& o = b.order(slot);
    auto const gone = b.refunded(slot);
    for (auto i = std::size_t{0}; o.status == order_status::ticketed && i < o.tickets; ++i) {
      if (!gone.has(i)) out.push_back(b.ticket(o, i));
    }
  }
  return out;
}

result<void> check_room_in_party(book const& b,
                                 sale_limits const& limits,
                                 std::span<ticket_row const> booked,
                                 departure_id departure,
                                 document_hash newcomer) {
  auto people = std::set<document_hash>{};
  for (auto const& t : booked) {
    if (b.departure(t).id == departure) people.insert(t.document);
  }
  if (people.contains(newcomer)) return refuse(refusal_code::duplicate_passenger, "passengers[0]");
  return check_party_size(limits, people.size() + 1);
}

// An infant who lacked a leg would be a party without an adult, and could not be rerouted.
result<void> check_journey_is_ahead(party_journey const& journey, instant now) {
  for (auto const& leg : journey.legs) {
    if (leg.is_checked_in) return refuse(refusal_code::already_checked_in);
    if (!leg.runs()) return refuse(refusal_code::departure_cancelled);
    if (leg.state != leg_state::valid) return refuse(refusal_code::connection_broken);
    if (expected_departure(leg.route) <= now) return refuse(refusal_code::departed);
  }
  return {};
}

result<void> check_journeys_are_ahead(book const& b,
                                      sale const& s,
                                      ticket_set const& replaced,
                                      instant now) {
  auto const is_replaced = [&](journey_leg const& leg) {
    return has_ticket(replaced, leg.tickets.front());
  };
  for (auto const& plan : booking_plans(b, s, b.slot_of(replaced.front().order))) {
    for (auto const& journey : plan) {
      if (std::ranges::any_of(journey.legs, is_replaced)) TRY(check_journey_is_ahead(journey, now));
    }
  }
  return {};
}

held_ticket lap_ticket(selling_rules const& rules,
                       passenger_ref const& infant,
                       held_ticket const& adult,
                       stretch stops) {
  auto offer = shared_offer{offer_of_type(rules, infant)};
  offer.edit().product = adult.offer->product;
  offer.edit().is_outside_contingent = true;
  // As at a sale, so that the code applies if the infant later gets a seat.
  if (auto& promo = offer.edit().promo = adult.offer->promo) {
    promo->amount = {};
    promo->unused = {};
  }
  return {.passenger = infant.passenger,
          .document = infant.document,
          .type = infant.type,
          .leg = adult.leg,
          .departure = adult.departure,
          .place_class = adult.place_class,
          .from = stops.from,
          .to = stops.to,
          .coach = {},
          .label = {},
          .place = ticket_place::lap,
          .boards_after = adult.boards_after,
          .rules = adult.rules,
          .marks = adult.marks,
          .offer = std::move(offer)};
}

}  // namespace

result<std::vector<held_ticket>> infant_tickets(book const& b,
                                                sale const& s,
                                                passenger_ref infant,
                                                ticket_set const& replaced,
                                                std::span<held_ticket const> reissued,
                                                std::span<leg_place const> places,
                                                instant now) {
  auto const is_of_one_adult = [&](held_ticket const& t) {
    return t.type != passenger_type::child && t.document == reissued.front().document;
  };
  if (!std::ranges::all_of(reissued, is_of_one_adult)) {
    return refuse(refusal_code::invalid_field, "ticket_ids");
  }
  TRY(check_journeys_are_ahead(b, s, replaced, now));
  // An infant who is added order by order, without a document, must stay one person.
  auto const booked = live_tickets_of_booking(b, replaced.front().order);
  if (auto const same = std::ranges::find(booked, infant.passenger, &ticket_row::passenger);
      same != booked.end()) {
    infant.document = same->document;
  }
  infant.on_lap = true;
  auto party = std::array{std::move(infant), passenger_ref{}};
  TRY(resolve_types(s.rules.prices, std::span{party}.first(1)));
  TRY(assign_laps(party));

  auto out = std::vector<held_ticket>{};
  auto legs = std::vector<leg_place>{};
  for (auto i = std::size_t{0}; i < reissued.size(); ++i) {
    if (reissued[i].from != places[i].stops.from) continue;  // a later part of its leg
    TRY(check_room_in_party(b, s.rules.limits, booked, places[i].id, party[0].document));
    legs.push_back(places[i]);
    out.push_back(lap_ticket(s.rules, party[0], reissued[i], places[i].stops));
  }
  TRY(check_passengers(b, s, std::span{party}.first(1), legs, overlooked_tickets{}));
  auto all = std::vector<held_ticket>(reissued.begin(), reissued.end());
  all.insert(all.end(), out.begin(), out.end());
  TRY(check_children_left(b, s.rules, {replaced, all}));
  return out;
}

}  // namespace chepiao
