#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/base/passenger_type.h"
#include "sales/event/blocked_coach.h"
#include "sales/event/card.h"
#include "sales/event/catalog_version.h"
#include "sales/event/departure_status.h"
#include "sales/event/itinerary.h"
#include "sales/event/order_tickets.h"
#include "sales/event/payment_row.h"
#include "sales/event/promo_code.h"
#include "sales/event/refund_route.h"
#include "sales/event/reversal.h"
#include "sales/event/tender.h"
#include "sales/event/ticket_amount.h"
#include "sales/event/ticket_offer.h"

// What has happened. An event is a complete fact: the fold looks nothing up and decides nothing.
// The meaning of a released event is frozen; new meaning is a new event. Wire form:
// proto/event.proto.

namespace chepiao {

// What a ticket gives a right to.
enum class ticket_place : std::uint8_t {
  seat,      // or a berth
  standing,  // of a class that sells standing places; no seat
  lap,       // a small child with an adult of the party; no seat
  none,      // other coaches are run, without a place for it: about to be moved or refunded
  vacated,   // its ride is over, and its seat was in a vehicle that has been replaced since
};

// Where an order came in; quotas know the difference.
enum class sales_channel : std::uint8_t { web, counter, agency };

// Why money went back.
enum class refund_cause : std::uint8_t {
  asked,       // by the owner, with the fee that the rules ask for
  waived,      // by staff, without a fee
  disruption,  // the operator does not run what was sold
};

// Why staff gives money back without a fee. The codes of OSDM's overrule codes that speak of
// refunds.
enum class waiver_reason : std::uint8_t {
  none,  // nothing was waived
  connection_broken,
  death,
  equipment_failure,
  payment_failure,
  sales_staff_error,
  stop_not_served,
  strike,
  technical_failure,
  ticket_not_used,
  inability_to_travel,
  disruption,
  medical_condition,
  delay_compensation,
  other,
};

// A departure got its stock: written before the first hold on it, from the timetable of that
// moment. Again only when no ticket of it is live: the new stock replaces the empty one, after the
// timetable's layout changed.
struct departure_opened {
  struct class_stock {
    place_class_id place_class{};
    std::uint16_t seats = 0;
    std::uint16_t standing = 0;  // at most so many stand at once on any segment
    friend bool operator==(class_stock const&, class_stock const&) = default;
  };
  departure_id departure;
  std::uint16_t stops = 0;   // segments = stops - 1
  std::uint64_t layout = 0;  // fingerprint of calls and seats, see timetable/layout_hash.h
  std::vector<class_stock> classes;
  instant closes_at{};  // its run is over for good; 1970 where an older release did not say
  std::optional<dated_itinerary> route{};  // none in release 0.1.0: see departure_described
  friend bool operator==(departure_opened const&, departure_opened const&) = default;
};

// The run is over: nothing of it is sold or given back any more, its stock is dropped.
struct departure_closed {
  departure_id departure;
  friend bool operator==(departure_closed const&, departure_closed const&) = default;
};

// One passenger's right to one seat on one stretch.
struct held_ticket {
  passenger_id passenger{};
  document_hash document{};
  passenger_type type{};
  std::uint8_t leg = 0;  // from 0, in order of travel
  departure_id departure;
  place_class_id place_class{};
  stop_index from{};
  stop_index to{};
  seat_index seat{};
  minor_units price{};
  std::string coach;  // as printed: "05"
  std::string label;  // as printed: "12F"
  ticket_place place{};
  std::uint8_t boards_after = 0;  // days from the departure's day to that of getting on
  minor_units public_price{};     // the ceiling that some discounts refer to; 0: not told
  rule_set_id rules{};            // after-sale rules it was sold under
  std::uint8_t marks = 0;         // what changes left on it, see fare/after_sale.h
  shared_offer offer{};
  friend bool operator==(held_ticket const&, held_ticket const&) = default;
};

// What a new order gives back in exchange for its tickets.
struct exchange {
  order_id order;
  std::vector<std::uint8_t> tickets;  // indices, rising
  minor_units fee{};                  // for the change itself
  minor_units difference_fee{};       // on what is returned because the new tickets are cheaper
  ticket_set others{};                // given back too, of other orders of the same booking
  // Tickets of the booking that a disruption has refunded, and that the new ones make up for. They
  // give no credit. With these, `tickets` may be empty, and then `others` is.
  ticket_set rebooks{};
  // Only the extras change. The n-th new ticket has the place of the n-th of `tickets`, and takes
  // none of its own until the change is complete. Any further ones are an added infant's.
  bool keeps_places = false;
  minor_units reclaimed{};    // the part of `fee` for discounts that the other tickets lose
  minor_units uncollected{};  // as in tickets_refunded
  // The operator divides rides at a stop: leg 0 is the part before it, leg 1 the rest. The old
  // tickets give up their places at once, and tickets_changed follows in the same record.
  bool is_split = false;

  // All that is given back.
  ticket_set parts() const { return ticket_set_of({order, ticket_mask(tickets)}, others); }
  friend bool operator==(exchange const&, exchange const&) = default;
};

// Who was let in to a sale that has a waiting room, and buys.
struct hall_admission {
  std::uint64_t sale = 0;    // never 0
  std::uint32_t number = 0;  // in the order in which people were let in
  friend auto operator<=>(hall_admission const&, hall_admission const&) = default;
};

struct order_reserved {
  order_id order;
  account_id account{};
  currency money;
  instant expires_at{};
  std::vector<held_ticket> tickets;    // 1..n; a ticket's index is its position here
  std::optional<exchange> replaces{};  // of a change: the owner's own tickets
  sales_channel channel{};
  std::optional<hall_admission> admitted{};
  std::optional<promo_use> promo{};  // with `replaces`: a discount that is kept, and no new use
  std::uint32_t accepted_terms = 0;  // the version of the shop's terms; 0: none
  friend bool operator==(order_reserved const&, order_reserved const&) = default;
};

struct order_cancelled {
  order_id order;
  service_day counted_on{};  // the day against whose limit it counts
  std::uint8_t fifths = 0;   // how much it counts: 5 is one cancellation, 0 none
  refund_cause cause{};
  refund_route refunded_to{};
  friend bool operator==(order_cancelled const&, order_cancelled const&) = default;
};

struct order_expired {
  order_id order;
  service_day counted_on{};  // as in order_cancelled
  std::uint8_t fifths = 0;
  refund_route refunded_to{};
  friend bool operator==(order_expired const&, order_expired const&) = default;
};

struct payment_captured {
  order_id order;
  payment_method method{};
  minor_units amount{};
  bool is_test = false;     // in the provider's test mode
  bool is_opening = false;  // imported: it was paid to the operator's former system
  bool announces_opening = false;  // the buyer is told of the import
  // The method that orders and reports show. The ledger keeps the provider, whose refunds follow.
  payment_method shown_method() const { return is_test ? payment_method::sandbox : method; }
  friend bool operator==(payment_captured const&, payment_captured const&) = default;
};

struct order_ticketed {
  order_id order;
  friend bool operator==(order_ticketed const&, order_ticketed const&) = default;
};

struct tickets_refunded {
  order_id order;
  std::vector<std::uint8_t> tickets;  // indices, rising
  minor_units amount{};               // what goes back
  minor_units fee{};                  // what is kept
  refund_cause cause{};
  account_id staff{};       // who waived the fee; 0: nobody
  waiver_reason reason{};   // why
  voucher_id voucher{};     // gets `amount` in place of the buyer's payments; 0: none
  minor_units reclaimed{};  // the part of `fee` for discounts that the other tickets have lost
  // By how much the booking's lost discounts that no step could cover rise, or fall. They are never
  // charged, but are kept from money that would go back.
  minor_units uncollected{};
  refund_route refunded_to{};
  bool is_partial = false;  // staff chose `amount`, and `fee` is the rest of the price
  std::string returned_code{};  // a promo code that gets the booking's use back; empty: none
  friend bool operator==(tickets_refunded const&, tickets_refunded const&) = default;
};

// The tickets that an order gives back are gone, what they were worth pays for it: order_ticketed
// follows in the same record. What is left over goes back to the buyer.
struct tickets_changed {
  order_id order;          // the new one; what it replaces stands in its order_reserved
  minor_units credit{};    // what the old tickets were worth
  minor_units returned{};  // credit - fees - price of the new tickets, where that is more than 0
  refund_cause cause{};
  order_id old_order{};  // whose tickets are gone
  ticket_set others{};   // as in its exchange
  refund_route refunded_to{};
  std::string retaken_code{};  // a promo code whose returned use the new tickets take again
  friend bool operator==(tickets_changed const&, tickets_changed const&) = default;
};

// Somebody who waits for seats.
struct waiting_passenger {
  passenger_id passenger{};
  document_hash document{};
  passenger_type type{};
  shared_offer offer{};  // the type, fare and extras of the ticket to come
  bool on_lap = false;
  friend bool operator==(waiting_passenger const&, waiting_passenger const&) = default;
};

// What a waiting passenger's ticket will be sold as.
struct waiting_ticket {
  rule_set_id rules{};
  shared_offer offer{};

  friend bool operator==(waiting_ticket const&, waiting_ticket const&) = default;
};

enum class berth_level : std::uint8_t { lower, middle, upper };

// What a berth of this height costs, where that makes a difference.
struct berth_fare {
  berth_level level{};
  minor_units public_price{};
  std::vector<minor_units> prices;        // one for each passenger
  std::vector<waiting_ticket> tickets{};  // as in waiting_wish
  friend bool operator==(berth_fare const&, berth_fare const&) = default;
};

// What would do: seats for the whole party on one stretch.
struct waiting_wish {
  departure_id departure;
  place_class_id place_class{};
  stop_index from{};
  stop_index to{};
  bool standing = false;             // a standing place will do
  instant closes_at{};               // not given any more from then on
  std::vector<minor_units> prices;   // one for each passenger; of the dearest berth
  std::uint8_t boards_after = 0;     // as in held_ticket
  rule_set_id rules{};               // as in held_ticket
  minor_units public_price{};        // as in held_ticket
  std::vector<berth_fare> berths{};  // where they differ
  std::optional<leg_facts> leg{};    // none in release 0.1.0
  minor_units discount{};            // of the order's promo code; the prices are net of it
  // One for each price. None in format 3, whose prices are before a group discount.
  std::vector<waiting_ticket> tickets{};
  friend bool operator==(waiting_wish const&, waiting_wish const&) = default;
};

// Who waits takes trains, too, that are added to the timetable meanwhile (接受新增列车).
struct added_trains {
  std::uint32_t known = 0;  // services with a lower number were there when it was last looked
  seconds before{};         // until when, as it was asked for: so long before getting on,
  instant moment{};         // or this moment, unless it is 1970
  friend bool operator==(added_trains const&, added_trains const&) = default;
};

// An order waits for seats (候补). INIT until the deposit is paid, then PAID and in the queue.
struct order_waitlisted {
  order_id order;
  account_id account{};
  currency money;
  instant pay_by{};
  instant ends_at{};      // the latest closes_at of its wishes
  minor_units deposit{};  // the dearest wish
  std::vector<waiting_passenger> passengers;
  std::vector<waiting_wish> wishes;  // best liked first
  std::optional<added_trains> added{};
  std::optional<hall_admission> admitted{};
  std::optional<promo_use> promo{};  // the use is given back unless the order gets seats
  std::uint32_t accepted_terms = 0;  // as in order_reserved
  friend bool operator==(order_waitlisted const&, order_waitlisted const&) = default;
};

// A waiting order was looked at after trains were added: it waits for these, too, and likes them
// least. None of them costs more than the deposit.
struct order_widened {
  order_id order;
  std::uint32_t known = 0;  // as in added_trains, from now on
  std::vector<waiting_wish> wishes;
  friend bool operator==(order_widened const&, order_widened const&) = default;
};

// A waiting order got its seats: TICKETED. What is left of the deposit goes back.
struct order_granted {
  order_id order;
  std::vector<held_ticket> tickets;  // one for each passenger
  minor_units returned{};
  minor_units discount{};  // of its promo code, on these tickets
  refund_route refunded_to{};
  friend bool operator==(order_granted const&, order_granted const&) = default;
};

// Whoever waits for the departure was looked at since seats came back: nobody is left who fits.
struct waitlist_served {
  departure_id departure;
  friend bool operator==(waitlist_served const&, waitlist_served const&) = default;
};

// The operator does not run the departure: nothing of it is sold any more. What was sold is moved
// to one of the replacements, in their order, or refunded.
struct departure_cancelled {
  departure_id departure;
  std::vector<departure_id> replacements;
  bool withdrawn = false;  // by a catalog version, so a later version may bring it back
  bool keeps_tickets = false;  // tickets that cannot be moved stay until their buyers choose
  std::vector<order_id> absent{};  // their passengers have not turned up, and are moved last
  friend bool operator==(departure_cancelled const&, departure_cancelled const&) = default;
};

// The operator runs only a part of the departure: likewise for what was sold beyond it.
struct departure_shortened {
  departure_id departure;
  stop_index from{};
  stop_index to{};
  std::vector<departure_id> replacements;
  bool keeps_tickets = false;  // as in departure_cancelled
  std::vector<order_id> absent{};  // likewise
  friend bool operator==(departure_shortened const&, departure_shortened const&) = default;
};

// The operator runs the departure with other coaches. Every ticket keeps its class and stretch; the
// places that change are listed. Who is left without one is moved or refunded likewise.
struct departure_restocked {
  struct new_place {
    order_id order;
    std::uint8_t ticket = 0;  // index
    ticket_place place{};     // the same as before, none or vacated
    seat_index seat{};
    std::string coach;  // as printed, like the label
    std::string label;
    // The seat before, with its coach named as the new vehicle names it. Earlier releases left it
    // out.
    std::string former_coach{};
    std::string former_label{};
    // False if only the seat's index or the name of its coach changes, or if the place is lost.
    bool is_reseated() const {
      return place == ticket_place::seat && (former_coach != coach || former_label != label);
    }
    friend bool operator==(new_place const&, new_place const&) = default;
  };
  departure_id departure;
  std::string formation;     // its name in the timetable
  std::uint64_t layout = 0;  // as in departure_opened, like the classes
  std::vector<departure_opened::class_stock> classes;
  std::vector<new_place> places;
  std::vector<departure_id> replacements;
  std::vector<seat_block> blocks{};  // all that remain, in the new coaches
  bool keeps_tickets = false;        // as in departure_cancelled
  stop_index at{};                   // where the new vehicle takes over; 0: before the first stop
  std::vector<order_id> absent{};    // as in departure_cancelled
  friend bool operator==(departure_restocked const&, departure_restocked const&) = default;
};

// Whoever had something of the departure that is not run was moved or refunded.
struct disruption_served {
  departure_id departure;
  friend bool operator==(disruption_served const&, disruption_served const&) = default;
};

// Somebody passed a gate with the ticket: nothing of it is given back to the buyer any more.
struct ticket_checked_in {
  departure_id departure;
  order_id order;
  std::uint8_t ticket = 0;  // index
  instant seen_at{};        // by the gate; one without a network tells it later
  account_id staff{};       // whose gate
  friend bool operator==(ticket_checked_in const&, ticket_checked_in const&) = default;
};

// Staff took back a mistaken check-in, so the ticket is unused again.
struct check_in_undone {
  departure_id departure;
  order_id order;
  std::uint8_t ticket = 0;  // index
  account_id staff{};
  friend bool operator==(check_in_undone const&, check_in_undone const&) = default;
};

// Idempotency keys first used at or before this time are forgotten.
struct keys_forgotten {
  instant up_to{};
  friend bool operator==(keys_forgotten const&, keys_forgotten const&) = default;
};

// Nothing can happen to these orders any more and no key answers with them: the engine forgets
// them. The order store keeps them.
struct orders_settled {
  std::vector<order_id> orders;
  friend bool operator==(orders_settled const&, orders_settled const&) = default;
};

// A buyer was sent to a payment provider, or pays at once in another way. One order may have
// several, of which one pays for it, or at a counter one for each tender.
struct payment_begun {
  payment_id payment;
  order_id order;
  account_id account{};
  payment_method method{};
  currency money;
  minor_units amount{};
  account_id staff{};  // who took it at a counter; 0: nobody
  counter_tender tender{};
  friend bool operator==(payment_begun const&, payment_begun const&) = default;
};

// The money is there. payment_captured of the order that it pays for follows in the same record.
struct payment_received {
  payment_id payment;
  std::optional<order_id> pays_for{};  // none: the order is over, all of it goes back
  std::string reference;               // the provider's number of it, at most 64 bytes
  minor_units excess{};                // beyond what was due for `pays_for`; it goes back
  friend bool operator==(payment_received const&, payment_received const&) = default;
};

// Nothing was paid, and the provider takes no money for it any more.
struct payment_ended {
  payment_id payment;
  friend bool operator==(payment_ended const&, payment_ended const&) = default;
};

// Money that was due back went back.
struct payout_settled {
  payment_id payment;
  std::uint16_t number = 0;  // 1, 2 ... of the payment, in the order in which they fell due
  minor_units amount{};
  std::string reference;  // the provider's number of it, at most 64 bytes
  account_id staff{};     // who paid it out by hand; 0: nobody
  minor_units covered{};  // the part that the buyer already had from reversals, and was not sent
  bool outside_provider = false;  // paid from the counter's account, not the provider's
  friend bool operator==(payout_settled const&, payout_settled const&) = default;
};

// A new reversal of a payment, or a new state of a known one.
struct reversal_recorded {
  payment_id payment;
  reversal what;
  bool reopens = false;  // the failed refund had settled its payout, which is due again
  voucher_id voucher{};  // that the payment bought: what is reversed cannot be spent; 0: none
  friend bool operator==(reversal_recorded const&, reversal_recorded const&) = default;
};

// Nothing was heard of these payments for long, and nothing is open.
struct payments_forgotten {
  std::vector<payment_id> payments;
  friend bool operator==(payments_forgotten const&, payments_forgotten const&) = default;
};

// A payment outside the engine, with its whole state.
struct archived_payment {
  payment_id payment;
  payment_row row;
  instant kept_until{};  // from then on it counts as forgotten
  friend bool operator==(archived_payment const&, archived_payment const&) = default;
};

// Provider payments about which nothing is pending leave the engine for the read model.
struct payments_archived {
  std::uint64_t number = 0;  // counts these events, from 1
  std::vector<archived_payment> payments;
  friend bool operator==(payments_archived const&, payments_archived const&) = default;
};

// An archived payment is back in the engine, for the events that follow in the same record.
struct payment_restored {
  archived_payment what;
  friend bool operator==(payment_restored const&, payment_restored const&) = default;
};

// Trips before this day no longer count against any student's limit.
struct student_trips_forgotten {
  service_day before{};
  friend bool operator==(student_trips_forgotten const&, student_trips_forgotten const&) = default;
};

// Staff paid something in for an account, or out.
struct balance_changed {
  account_id account{};
  currency money;
  minor_units amount{};  // less than nothing: paid out
  account_id staff{};
  friend bool operator==(balance_changed const&, balance_changed const&) = default;
};

// The books of a day, as they stood when it ended in the operator's zone. Of days without any
// movement there are none.
struct day_closed {
  struct line {
    currency money;
    std::uint8_t account = 0;  // the number of the ledger's account, see LedgerAccount in the proto
    minor_units balance{};     // since the beginning; all of a currency sum up to nothing
    friend bool operator==(line const&, line const&) = default;
  };
  service_day day{};
  std::vector<line> balances;
  friend bool operator==(day_closed const&, day_closed const&) = default;
};

// Departures of these days are sold to those only who were let in to the sale, until it is over.
struct hall_opened {
  std::uint64_t sale = 0;
  service_day first_day{};
  service_day last_day{};            // included
  std::vector<service_id> services;  // rising; none: all
  instant ends_at{};
  friend bool operator==(hall_opened const&, hall_opened const&) = default;
};

// From now on everybody may buy.
struct hall_closed {
  std::uint64_t sale = 0;
  friend bool operator==(hall_closed const&, hall_closed const&) = default;
};

// A catalog version is in force. The records up to catalog_followed adjust the open departures to
// it, and no command is decided in between.
struct catalog_activated {
  catalog_version version{};
  digest256 digest{};
  conflict_policy on_conflict{};
  friend bool operator==(catalog_activated const&, catalog_activated const&) = default;
};

// Every open departure has been adjusted to this version.
struct catalog_followed {
  catalog_version version{};
  friend bool operator==(catalog_followed const&, catalog_followed const&) = default;
};

// The route of a departure that release 0.1.0 sold without recording one, from the catalog in force
// at the upgrade. It has no effect on a departure that has a route.
struct departure_described {
  departure_id departure;
  dated_itinerary route;
  friend bool operator==(departure_described const&, departure_described const&) = default;
};

// An open departure follows a change of the catalog. Its stock is rebuilt from the fields below,
// and the stops in all of them are those of the new route.
struct departure_revised {
  struct ticket_update {
    order_id order;
    std::uint8_t ticket = 0;  // index
    // As before, or none: then the ticket keeps its old stops, and is about to be moved or
    // refunded.
    ticket_place place{};
    stop_index from{};
    stop_index to{};
    std::uint8_t boards_after = 0;
    seat_index seat{};
    std::string coach;
    std::string label;
    std::string former_coach{};  // as in new_place, but only if it is reseated
    std::string former_label{};
    friend bool operator==(ticket_update const&, ticket_update const&) = default;
  };
  struct wish_update {
    order_id order;
    std::uint16_t wish = 0;  // index
    waiting_wish becomes;    // closed at the record's time if it can no longer be served
    friend bool operator==(wish_update const&, wish_update const&) = default;
  };
  departure_id departure;
  departure_id successor;  // its id from now on: the same, or that of another service on that day
  dated_itinerary route;
  std::uint64_t layout = 0;  // as in departure_opened, like the classes and the closing time
  std::vector<departure_opened::class_stock> classes;
  instant closes_at{};
  std::string formation;   // as in departure_restocked; empty: that of the service
  stop_index runs_from{};  // equal to runs_to: it stays cancelled
  stop_index runs_to{};
  departure_status status;
  std::vector<seat_block> blocks;
  std::vector<ticket_update> tickets;      // every ticket that is held or sold
  std::vector<wish_update> wishes;         // every wish for it of an order that is INIT or PAID
  std::vector<departure_id> replacements;  // for tickets without a place
  friend bool operator==(departure_revised const&, departure_revised const&) = default;
};

// The whole new status of an open departure.
struct departure_status_set {
  departure_id departure;
  departure_status status;
  friend bool operator==(departure_status_set const&, departure_status_set const&) = default;
};

// All seats of an open departure that are blocked from now on.
struct seats_blocked {
  departure_id departure;
  std::vector<seat_block> blocks;
  std::vector<blocked_coach> coaches{};  // all in which seats that come back are blocked too
  friend bool operator==(seats_blocked const&, seats_blocked const&) = default;
};

enum class order_change : std::uint8_t {
  schedule_changed,  // by a catalog version: times, train number or seats
  delayed,
  platform_changed,
  connection_missed,  // `tickets` are those of the leg that can no longer be reached
  not_running,        // a realtime feed has cancelled the train, or one of the leg's two stops
  running_again,      // it has taken that back
};

// A change of a departure affects tickets of an order. It follows the event of that change in the
// same record.
struct order_affected {
  order_id order;
  order_change change{};
  std::vector<std::uint8_t> tickets;       // indices, rising
  std::vector<std::uint8_t> fee_free;      // may be refunded or changed without a fee from now on
  bool notifies = true;                    // false: the buyer already has a notice of this change
  seconds delay{};                         // of `delayed` and `connection_missed`
  std::optional<leg_facts> alternative{};  // a train that is offered for `tickets`; nothing is held
  // The right of `fee_free` outlasts the departure time while a ticket is unused. One that is
  // checked in already has it until that time.
  bool is_lasting = false;
  // `fee_free` cannot be travelled. They are refunded when the departure closes, unless their buyer
  // has chosen by then.
  bool is_kept = false;
  // The earlier deadline of an unpaid order whose departure has moved forward. Zero: unchanged.
  instant pay_by{};
  friend bool operator==(order_affected const&, order_affected const&) = default;
};

// An order for a pass or a gift card. It has no tickets, and is RESERVED until it is paid.
struct card_ordered {
  order_id order;
  account_id account{};
  currency money;
  instant expires_at{};
  sales_channel channel{};
  card_terms card;
  std::uint32_t accepted_terms = 0;  // as in order_reserved
  friend bool operator==(card_ordered const&, card_ordered const&) = default;
};

// The order of a card is TICKETED. It follows payment_captured in the same record. The price of a
// pass is revenue; that of a gift card is owed to whoever has its voucher.
struct card_issued {
  order_id order;
  voucher_id voucher{};  // of a gift card
  friend bool operator==(card_issued const&, card_issued const&) = default;
};

// The order of a card is REFUNDED. What is neither `amount` nor `fee` of a pass's price was used,
// and stays revenue. A gift card's voucher loses the whole price.
struct card_refunded {
  order_id order;
  minor_units amount{};
  minor_units fee{};
  refund_cause cause{};  // these four as in tickets_refunded
  account_id staff{};
  waiver_reason reason{};
  voucher_id voucher{};
  refund_route refunded_to{};
  friend bool operator==(card_refunded const&, card_refunded const&) = default;
};

// Nothing can be asked of the card's order any more. A gift card's voucher stays.
struct card_closed {
  order_id order;
  friend bool operator==(card_closed const&, card_closed const&) = default;
};

// A voucher pays a part of an unpaid order, or all of it, and less is due. It is a payment that is
// received at once: what goes back of it, also when the order ends unpaid, goes to the voucher.
struct voucher_redeemed {
  order_id order;
  voucher_id voucher{};
  payment_id payment;
  currency money;
  minor_units amount{};
  friend bool operator==(voucher_redeemed const&, voucher_redeemed const&) = default;
};

// Staff issued a voucher as goodwill, or voided what was left on any voucher.
struct voucher_adjusted {
  voucher_id voucher{};
  currency money;
  minor_units amount{};  // less than nothing: voided
  account_id staff{};
  bool is_final = false;    // it can never be spent again, whatever goes back to it
  bool is_opening = false;  // an imported balance, and no goodwill
  friend bool operator==(voucher_adjusted const&, voucher_adjusted const&) = default;
};

// Gives back what the order's fees have reclaimed of discounts, because the tickets that had lost
// them are refunded in this record. They may be of another order of the booking.
struct discount_returned {
  order_id order;
  minor_units amount{};
  refund_cause cause{};  // these two as in tickets_refunded
  voucher_id voucher{};
  refund_route refunded_to{};
  friend bool operator==(discount_returned const&, discount_returned const&) = default;
};

// Staff undo a sale that they have just made. Its refund in full, and a payout_settled for each of
// its counter payments, follow in the same record.
struct sale_voided {
  order_id order;
  account_id account{};
  account_id staff{};
  std::string promo_code{};  // gets its use back; empty: none
  friend bool operator==(sale_voided const&, sale_voided const&) = default;
};

// Staff give back, as goodwill, fees that the order's refunds or its change have kept.
struct fee_returned {
  order_id order;
  minor_units amount{};
  account_id staff{};
  waiver_reason reason{};
  refund_route refunded_to{};
  friend bool operator==(fee_returned const&, fee_returned const&) = default;
};

// Money goes back for a late journey. The tickets stay valid, but can no longer be refunded or
// changed.
struct tickets_compensated {
  order_id order;
  ticket_amounts tickets{};  // what each gets, beyond any earlier compensation
  seconds delay{};
  account_id staff{};    // who claimed for the passenger; 0: nobody
  voucher_id voucher{};  // as in tickets_refunded; for rides on a pass
  refund_route refunded_to{};

  minor_units amount() const { return total_amount(tickets); }
  friend bool operator==(tickets_compensated const&, tickets_compensated const&) = default;
};

// The facts of an order that has left the engine. One tickets_refunded, card_refunded or
// fee_returned of it ends the record, or one tickets_compensated of it follows.
struct order_recalled {
  order_id order;
  std::uint64_t number = 0;   // counts these events and tender_corrected, from 1
  std::uint64_t request = 0;  // a hash of the idempotency key
  std::uint64_t digest = 0;   // and of what it asked for
  account_id account{};
  currency money;
  sales_channel channel{};
  payment_method method{};  // that reports count it under
  instant sold_at{};
  std::vector<held_ticket> tickets{};
  std::optional<card_terms> pass{};
  ticket_mask gone{};  // refunded or changed
  minor_units fares{};     // what it has earned and not given back
  minor_units fees{};      // what it has kept and can give back
  // New counter payments that stand in for forgotten ones. The refund makes each due in full.
  refund_route stand_ins{};
  friend bool operator==(order_recalled const&, order_recalled const&) = default;
};

// What is left of an order's counter payments in one tender was really paid in another.
struct tender_corrected {
  order_id order;
  std::uint64_t number = 0;  // these three as in order_recalled
  std::uint64_t request = 0;
  std::uint64_t digest = 0;
  account_id staff{};
  account_id drawer{};  // the seller, if the shift of the sale is still open; else 0
  currency money;
  minor_units amount{};
  std::string from{};  // a tender's code; empty: cash
  counter_tender to{};
  std::vector<payment_id> payments{};  // are of `to` from now on; none once the order has left
  friend bool operator==(tender_corrected const&, tender_corrected const&) = default;
};

using event = std::variant<departure_opened,
                           order_reserved,
                           order_cancelled,
                           order_expired,
                           payment_captured,
                           order_ticketed,
                           tickets_refunded,
                           keys_forgotten,
                           departure_closed,
                           orders_settled,
                           tickets_changed,
                           order_waitlisted,
                           order_granted,
                           waitlist_served,
                           departure_cancelled,
                           departure_shortened,
                           disruption_served,
                           order_widened,
                           departure_restocked,
                           ticket_checked_in,
                           payment_begun,
                           payment_received,
                           payment_ended,
                           payout_settled,
                           payments_forgotten,
                           balance_changed,
                           hall_opened,
                           hall_closed,
                           day_closed,
                           reversal_recorded,
                           catalog_activated,
                           catalog_followed,
                           departure_described,
                           departure_revised,
                           departure_status_set,
                           seats_blocked,
                           order_affected,
                           promo_code_defined,
                           payments_archived,
                           payment_restored,
                           student_trips_forgotten,
                           card_ordered,
                           card_issued,
                           card_refunded,
                           card_closed,
                           voucher_redeemed,
                           voucher_adjusted,
                           discount_returned,
                           sale_voided,
                           fee_returned,
                           check_in_undone,
                           order_recalled,
                           tickets_compensated,
                           tender_corrected>;

}  // namespace chepiao
