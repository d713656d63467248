#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "sales/command/refusals.h"
#include "sales/event/event.h"
#include "sales/event/record.h"

namespace chepiao {

// Of a change: what the order was given in exchange for.
struct exchange_view {
  order_id order;         // the old one
  ticket_mask tickets{};  // of it
  minor_units credit{};   // what they were worth
  minor_units fee{};      // of the change and on the difference
  ticket_set others{};    // as in exchange, like the next
  ticket_set rebooks{};
  // The booking's first order. The engine names a later one if an earlier release has dropped the
  // link between them; the order store always knows.
  order_id booking{};
  bool keeps_places = false;  // as in exchange, like the next
  bool is_split = false;

  ticket_set parts() const { return ticket_set_of({order, tickets}, others); }
  friend bool operator==(exchange_view const&, exchange_view const&) = default;
};

// What an order waits for, or waited for.
struct waiting_view {
  std::vector<waiting_passenger> passengers;
  std::vector<waiting_wish> wishes;
  instant ends_at{};
  minor_units deposit{};
  bool added_trains = false;  // those that come into the timetable later will do, too
  friend bool operator==(waiting_view const&, waiting_view const&) = default;
};

// The chances of one wish of an order in the queue, as far as can be said.
struct wish_outlook {
  std::uint32_t ahead = 0;     // orders that come first for this departure and class
  std::uint16_t permille = 0;  // an estimate
};

// How a leg runs on the day.
struct leg_status {
  bool cancelled = false;     // the train does not run, or not between these stations
  seconds departure_delay{};  // never negative, because deadlines count from it
  seconds arrival_delay{};    // negative if it arrives early
  std::string departure_platform{};
  std::string arrival_platform{};
  seconds early_by{};  // of the departure

  // The expected departure less the scheduled one.
  seconds departure_shift() const { return departure_delay - early_by; }
  void set_times(departure_status const& announced, stop_index from, stop_index to) {
    departure_delay = std::max(announced.delay_at(from), seconds{0});
    early_by = departure_delay - announced.delay_at(from);
    arrival_delay = announced.arrival_delay_at(to);
  }
  friend bool operator==(leg_status const&, leg_status const&) = default;
};

// The train, stations and times of a ticket. Show these, and never look the ticket's stop indices
// up in the timetable, which may have changed.
struct ticket_route {
  leg_facts sold;                      // never changes
  std::optional<leg_facts> changed{};  // as it runs now, unless is_same_journey as `sold`
  leg_status status{};    // for a ticket that is gone: only `cancelled`, if it is so now
  bool fee_free = false;  // may be refunded or changed without a fee
  std::optional<leg_facts> alternative{};  // offered because this leg will be missed

  leg_facts const& current() const { return changed ? *changed : sold; }
  friend bool operator==(ticket_route const&, ticket_route const&) = default;
};

// The pass or gift card of an order.
struct card_view {
  card_terms terms;
  std::uint32_t rides_used = 0;  // by tickets that are held, sold or travelled
  friend bool operator==(card_view const&, card_view const&) = default;
};

// What vouchers have to do with an order.
struct voucher_amounts {
  minor_units redeemed{};  // what they paid for it, which is no longer due
  minor_units credited{};  // the part of its refunds that was given as credit
  voucher_id voucher{};    // that has the credit, or is its gift card; 0: none
  friend bool operator==(voucher_amounts const&, voucher_amounts const&) = default;
};

// An order as its owner may see it, at one moment.
struct order_view {
  order_id order;
  account_id account{};
  order_status status{};
  currency money;
  minor_units total{};     // of all tickets, refunded ones included
  minor_units returned{};  // what went back so far, fees deducted
  instant created_at{};
  instant expires_at{};    // of the hold; meaningful while RESERVED
  ticket_mask refunded{};  // gone, refunded or changed
  std::vector<held_ticket> tickets;
  ticket_mask changed{};  // those of the gone that were changed for another order's
  minor_units due{};      // what was to be paid; that of a deposit while it waits
  std::optional<exchange_view> replaces{};
  std::optional<waiting_view> waits_for{};
  // Tickets with which somebody passed a gate, bit by bit; only of an order that is read.
  ticket_mask checked_in{};
  // For each wish; only of an order that is read while it is in the queue.
  std::vector<wish_outlook> outlook{};
  bool is_test = false;  // paid through the sandbox, or changed from such an order
  // One for each ticket. `sold.numbers` is empty if the route is unknown: the ticket is from
  // release 0.1.0, and its service had left the timetable before the upgrade.
  std::vector<ticket_route> routes{};
  std::optional<promo_use> promo{};
  std::optional<card_view> card{};  // then it has no tickets
  voucher_amounts vouchers{};
  minor_units returnable_fees{};  // by return_fee; 0 once the order has left the engine
  ticket_amounts compensated{};   // for delays; a part of `returned`
  bool is_opening = false;        // imported, and paid to the former system; its changes are not

  order_id booking() const { return replaces ? replaces->booking : order; }
};

// What a refund or a change would cost if it were asked for at this moment.
struct quote_view {
  // Of one passenger.
  struct line {
    ticket_mask tickets{};         // of the order, bit by bit
    minor_units price{};           // what they cost
    minor_units new_price{};       // of the ticket instead; 0 for a refund
    minor_units fee{};             // of the refund or the change
    minor_units difference_fee{};  // kept of what a cheaper journey gives back
    ticket_set others{};           // its tickets of other orders of the booking
  };
  order_id order;
  currency money;
  std::vector<line> lines;
  std::vector<held_ticket> tickets;  // of a change: as they would be now; nothing is held
  minor_units fee{};                 // all of it
  minor_units to_pay{};
  minor_units to_return{};
  instant asked_at{};
  std::optional<promo_use> promo{};  // of a new order, or what a change keeps
  minor_units reclaimed{};           // the part of `fee` for discounts that the other tickets lose
  minor_units restored{};  // the part of `to_return` that was reclaimed for these tickets earlier
  minor_units used{};      // of a pass that is refunded: the part of its price that was used
  refund_route refunded_to{};                   // where `to_return` would go, unless it is credit
  std::vector<voucher_id> unusable_vouchers{};  // those of the route that are void or blocked
  minor_units already_returned{};  // the part of `to_return` that the buyer has from reversals
};

// The state of a voucher, in the operator's currency.
struct voucher_view {
  minor_units balance{};
  minor_units blocked{};  // by reversals of the payments that bought it; may exceed the balance
  bool is_void = false;

  minor_units spendable() const {
    return is_void || blocked >= balance ? minor_units{} : balance - blocked;
  }
};

// A pass that is paid for, and neither refunded nor closed.
struct pass_view {
  order_view order;
  bool is_blocked = false;  // by a reversal of its payment
};

// A promo code and how often it has been used.
struct promo_code_view {
  promo_code_defined definition;
  instant created_at{};
  std::uint32_t uses = 0;    // by paid orders, and by those that await payment
  std::uint32_t unpaid = 0;  // the latter
};

// Part of a payment that is due back to who paid.
struct payout_view {
  payment_id payment;
  std::uint16_t number = 0;  // 1, 2 ... of the payment
  payment_method method{};
  currency money;
  minor_units amount{};
  minor_units paid{};     // all of the payment
  std::string reference;  // as in payment_row
  order_id order;         // for which it was made
  instant since{};
  minor_units credit{};  // what the buyer has from reversals and no payout has been reduced by
  bool is_held = false;  // no refund may be sent: a dispute is open, or the credit is another's
  std::vector<reversal> reversals{};  // of the payment
  account_id account{};               // who paid
};

// A payment that somebody may still make.
struct open_payment_view {
  payment_id payment;
  order_id order;
  payment_method method{};
  currency money;
  minor_units amount{};
  instant begun_at{};
  instant payable_until{};  // 1970: the order is over
};

// What payment providers are to be asked about.
struct money_under_way {
  std::vector<open_payment_view> open;
  std::vector<payout_view> due;
  std::optional<payment_id> next;  // there is more: ask again from here on
};

enum class payment_outcome : std::uint8_t {
  open,
  paid,      // it paid for `order`
  returned,  // it came too late: on its way back, or back
  ended,     // nothing was paid
};

struct payment_view {
  payment_id payment;
  payment_method method{};
  currency money;
  minor_units amount{};
  payment_outcome outcome{};
  order_id order;  // what it was made for; of one that came late and was good for the same seats,
                   // the new one
  minor_units due_back{};   // not there yet
  instant payable_until{};  // while it is open
};

// What a decided command answers.
struct reply {
  order_view order;
  bool replayed = false;  // the key was seen before: this is the first answer again
  // Of the journal's row with what this tells; of a later one for replays. 0: told before anybody
  // asked the journal, from what was durable already.
  std::uint64_t seq = 0;
};

// A ticket of a departure, as a gate without a network wants to know it.
struct boarding_view {
  ticket_id ticket;
  passenger_type passenger{};
  place_class_id place_class{};
  ticket_place place{};
  stop_index from{};
  stop_index to{};
  std::string coach;  // as printed, like the label
  std::string label;
  bool checked_in = false;
  bool is_test = false;  // as in order_view
  shared_offer offer{};
  std::vector<ticket_id> moved_from{};  // tickets that the operator has exchanged for this one
  order_id booking{};
};

// How a departure is run, and what hangs on it.
struct departure_view {
  stop_index runs_from{};  // the same as runs_to: it is cancelled
  stop_index runs_to{};
  std::string formation;          // where the operator named other coaches than the timetable's
  std::uint32_t tickets = 0;      // held or sold, and not given back
  std::uint32_t waiting = 0;      // orders that wait for seats
  bool has_kept_tickets = false;  // it cannot carry them, and their buyers have yet to choose
  bool is_closed = false;         // its run is over for good
  bool is_settled = true;         // whoever lost something of it was moved or refunded
  // Who may board, by seat, if that was asked for.
  std::vector<boarding_view> boarding{};
  departure_status status{};
  std::vector<seat_block> blocks{};
  std::optional<dated_itinerary> route{};  // what the stop indices here refer to; none if unknown
};

// Free and taken seats of one class on a stretch: bit i of `taken` is seat_index i.
struct seat_map_view {
  std::uint16_t seats = 0;
  std::vector<std::uint64_t> taken;
  std::uint32_t waiting = 0;  // orders that wait for seats of the class, anywhere on the way
};

}  // namespace chepiao
