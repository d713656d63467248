#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "sales/event/record.h"
#include "sim/after_sale.h"
#include "sim/demand.h"
#include "sim/played_elsewhere.h"
#include "sim/railway.h"
#include "sim/seat_grid.h"
#include "sim/terms.h"
#include "sim/trips.h"

namespace chepiao::sim {

// What the answer to a command must be.
struct expectation {
  std::optional<refusal_id> refused;
  std::optional<recorded_result> replayed;  // with neither, it must happen
  std::uint64_t number = 0;                 // of the record a replay repeats
};

// Of an order, who does not sit on a lap: each adult has at most one child there.
std::size_t people_with_places(hold_seats const&);

// The sale once more, slow and plain, sharing no code with the engine: says what must be answered,
// and whether what happened may happen.
class model {
 public:
  model(railway const& r, terms const& t)
      : railway_{&r},
        limits_{t.limits},
        policy_{t.policy},
        minor_per_segment_{t.minor_per_segment},
        quotas_{t.quotas},
        grid_{r} {}

  // From here on it is decided by these; what happened stays.
  void change(terms const& t) {
    limits_ = t.limits;
    policy_ = t.policy;
    minor_per_segment_ = t.minor_per_segment;
    quotas_ = t.quotas;
  }

  expectation expect(command const&, instant now) const;
  // Of a leg, whatever its seats.
  std::optional<refusal_id> refusal_of(leg_request const&, instant now) const;

  // Folds the record with this number, from 1. Throws wrong when it breaks a rule, or is not what
  // was asked; null: a timer.
  void fold(record const&, std::uint64_t number, command_body const* asked);

  // The order as told with this result. Throws wrong when there is none.
  order_view view(recorded_result const&) const;
  std::map<order_id, order_view> const& orders() const { return orders_; }
  // The orders of which nothing can happen any more leave; what they were is not kept.
  bool has_left(order_id id) const { return left_.contains(id); }
  std::set<departure_id> const& opened() const { return opened_; }  // and not closed yet
  std::size_t keys() const { return keys_.size(); }
  std::size_t live_tickets() const;
  seat_grid const& grid() const { return grid_; }
  // Is that run, as far as the operator has said by now?
  bool is_run(departure_id, stop_index from, stop_index to) const;
  std::pair<stop_index, stop_index> part_run(departure_id) const;
  // Orders with tickets that became others', because they were not run; the newest of each.
  std::map<order_id, order_id> const& moved() const { return moved_; }
  // How many more may stand there.
  std::uint16_t standing(departure_id, place_class_id, std::uint16_t from, std::uint16_t to) const;
  // Since the beginning, minor units.
  struct till {
    std::int64_t captured = 0;
    std::int64_t returned = 0;
    std::int64_t fees = 0;
    std::int64_t deposits = 0;  // paid, and neither spent nor returned yet
  };
  till const& cash() const { return cash_; }
  // Throws wrong when a hold, a key, an order or a departure is there that should have ended by
  // now.
  void demand_on_time(instant now);
  // Does somebody wait who was not looked at since seats came back?
  bool owes_seats(instant now) const;
  std::size_t waiting() const { return queue_.size(); }
  // When the last of the departures closes.
  instant last_closing() const;

 private:
  struct known_key {
    digest128 digest{};
    instant at{};
    recorded_result result;
    std::uint64_t number = 0;
  };

  std::optional<refusal_id> refusal_of(hold_seats const&, instant) const;
  std::optional<refusal_id> refusal_of(pay_order const&, instant) const;
  std::optional<refusal_id> refusal_of(cancel_order const&, instant) const;
  std::optional<refusal_id> refusal_of(refund_tickets const&, instant) const;
  std::optional<refusal_id> refusal_of(change_tickets const&, instant) const;
  std::optional<refusal_id> refusal_of(check_in const&, instant) const;
  void demand_whole_journey(check_in const&) const;
  std::optional<refusal_id> refusal_of(expire_holds const&, instant) const { return {}; }
  std::optional<refusal_id> refusal_of(forget_keys const&, instant) const { return {}; }
  std::optional<refusal_id> refusal_of(close_departures const&, instant) const { return {}; }
  std::optional<refusal_id> refusal_of(settle_orders const&, instant) const { return {}; }
  std::optional<refusal_id> refusal_of(cancel_departure const&, instant) const;
  std::optional<refusal_id> refusal_of(shorten_departure const&, instant) const;
  std::optional<refusal_id> refusal_of(restock_departure const&, instant) const;
  std::optional<refusal_id> refusal_of(serve_disruptions const&, instant) const { return {}; }
  std::optional<refusal_id> refusal_of(join_waitlist const&, instant) const;
  std::optional<refusal_id> refusal_of(serve_waitlist const&, instant) const { return {}; }
  std::optional<refusal_id> refusal_of(widen_waitlist const&, instant) const { return {}; }
  std::optional<refusal_id> refusal_of(close_day const&, instant) const { return {}; }
  // Money of real providers and waiting rooms are played elsewhere (sim/money).
  template <typename Body>
    requires kPlayedElsewhere<Body>
  std::optional<refusal_id> refusal_of(Body const&, instant) const {
    return {};
  }
  std::optional<refusal_id> party_refusal(std::vector<passenger_ref> const&,
                                          int passengers_max) const;
  std::optional<refusal_id> account_refusal(account_id, sales_channel, instant now) const;
  bool overlap(leg_request const&, leg_request const&) const;

  // model_people.cc: who may travel
  std::optional<refusal_id> people_refusal(hold_seats const&) const;
  std::optional<refusal_id> company_refusal(hold_seats const&) const;
  // Tickets that count as not there: those that are replaced.
  struct overlooked {
    order_id order;
    ticket_mask tickets{};
    bool has(order_id o, std::size_t i) const { return o == order && tickets.has(i); }
  };
  std::optional<refusal_id> journeys_refusal(passenger_ref const&,
                                             std::vector<leg_request> const&,
                                             overlooked) const;
  bool trips_used_up(document_hash, std::vector<leg_request> const&, overlooked) const;
  int cancelled_fifths(account_id, instant) const;
  void count_students(held_ticket const&, int tickets);
  std::int32_t boarding_day(departure_id, stop_index from) const;

  // model_children.cc: the children that a refund or a change leaves behind
  std::optional<refusal_id> children_refusal(order_view const&,
                                             std::set<std::size_t> const& tickets,
                                             std::vector<held_ticket> const& instead) const;

  // model_places.cc: seats, places to stand, seats that are changed
  std::optional<refusal_id> places_refusal(leg_request const&,
                                           std::size_t people,
                                           seat_asker) const;
  std::optional<refusal_id> named_refusal(leg_request const&, std::size_t people) const;
  std::size_t fewest_parts(leg_request const&, std::size_t people) const;
  std::vector<leg_request> cuts_of(leg_request const&, std::size_t people) const;
  // How many of the free seats the quotas allow who asks now.
  std::uint16_t admitted(leg_request const&, seat_asker) const;
  void demand_admitted(order_reserved const&, instant) const;
  void demand_places(hold_seats const&, record const&) const;
  void demand_leg_places(leg_request const&,
                         std::size_t people,
                         seat_asker,
                         std::vector<held_ticket> const&) const;
  void demand_parts_go_together(order_view const&, std::vector<std::uint8_t> const&) const;
  order_view const* own(order_id, account_id) const;

  // model_operations.cc: what the operator does
  std::optional<refusal_id> refusal_of_operation(departure_id,
                                                 std::vector<departure_id> const& replacements,
                                                 instant) const;
  static void demand_unasked(record const&);

  // model_restock.cc: other coaches
  struct riders {  // who travels together on a departure
    order_id order;
    std::vector<std::size_t> tickets;
  };
  std::vector<riders> riders_of(departure_id) const;
  void seat(riders const&);

  // model_serve.cc: and what becomes of those who bought it
  struct left_behind {
    order_id order;
    ticket_mask tickets{};
    ticket_set others{};  // of the same party, in other orders

    ticket_set party() const { return ticket_set_of({order, tickets}, others); }
  };
  std::vector<held_ticket> tickets_in(ticket_set const&) const;
  std::optional<left_behind> next_left_behind() const;
  left_behind demand_left_behind() const;
  bool has_ticket(document_hash, departure_id) const;
  std::optional<leg_request> destination_of(left_behind const&, instant) const;
  instant bought(order_view const&) const;
  void demand_cause(refund_cause) const;
  void move_here(order_view&,
                 order_reserved const&,
                 std::optional<leg_request> const& destination,
                 instant) const;
  void demand_given_back(tickets_refunded const&, instant);
  void demand_policy(hold_seats const&, record const&) const;
  void demand_sold(held_ticket const&, order_reserved const&, instant at) const;
  void happen(departure_opened const&, instant);
  void happen(order_reserved const&, instant);
  void happen(order_cancelled const&, instant);
  void happen(order_expired const&, instant);
  void happen(payment_captured const&, instant);
  void happen(order_ticketed const&, instant);
  void happen(tickets_refunded const&, instant);
  void happen(keys_forgotten const&, instant);
  void happen(departure_closed const&, instant);
  void happen(orders_settled const&, instant);
  void happen(tickets_changed const&, instant);
  void happen(order_waitlisted const&, instant);
  void happen(order_granted const&, instant);
  void happen(waitlist_served const&, instant);
  void happen(order_widened const&, instant);
  void happen(departure_cancelled const&, instant);
  void happen(departure_shortened const&, instant);
  void happen(departure_restocked const&, instant);
  void happen(disruption_served const&, instant);
  void happen(ticket_checked_in const&, instant);
  void happen(day_closed const&, instant);
  void happen(student_trips_forgotten const&, instant);
  void happen(order_affected const&, instant);
  template <typename Event>
    requires kHappensElsewhere<Event>
  void happen(Event const&, instant) {
    demand(false, "something happened that nobody asked for");
  }

  // model_journeys.cc
  ride ride_on(departure_id, stop_index from, stop_index to) const;
  trip_register::ride_source rides() const;
  booking_trips trips_of(order_view const&) const;
  std::optional<refusal_id> sequence_refusal(hold_seats const&) const;
  std::optional<refusal_id> route_refusal(order_tickets, leg_request const&, bool is_move) const;
  bool has_unpaid_change(order_id booking, document_hash) const;
  std::optional<std::int64_t> refund_fee(order_tickets taken, std::size_t ticket, instant) const;
  void demand_nothing_owed(instant);
  bool may_leave(order_view const&) const;
  void forget_booking_of(order_id);

  // model_change.cc
  struct gone_tickets {
    ticket_mask tickets{};
    std::int64_t amount = 0;
    bool changed = false;
  };
  plain_ticket plain(held_ticket const&, instant sold) const;
  plain_ticket plain(order_view const&, std::size_t ticket) const;
  order_view const* change_of(order_id old) const;
  std::optional<refusal_id> wanted(order_view const&,
                                   std::vector<std::uint8_t> const&,
                                   std::set<std::size_t>&) const;
  // Tickets of one passenger that are changed together.
  struct changed_journey {
    passenger_ref who;
    ticket_mask tickets{};
    plain_ticket trip;
    minor_units price{};
    place_class_id place_class{};
    bool leaves_lap = false;
  };
  minor_units price_instead(changed_journey const&, held_ticket const& fresh, instant) const;
  std::vector<changed_journey> journeys_of(order_view const&, ticket_mask tickets, instant) const;
  std::optional<refusal_id> people_refusal(change_tickets const&,
                                           std::vector<passenger_ref> const&,
                                           ticket_mask tickets) const;
  bool is_seat_change(order_view const&, ticket_mask tickets, leg_request const&, instant) const;
  bool changes_only_seats(record const&, change_tickets const* asked) const;
  void begin_change(order_view&, exchange const&, instant);
  void lose(order_view&, gone_tickets const&);
  void show_waiting(order_view&) const;

  minor_units price(passenger_type, leg_request const&) const;
  instant closes(departure_id) const;
  // model_wait.cc
  struct fit {
    order_id order;
    waiting_wish const* wish = nullptr;
  };
  std::optional<fit> next_in_line(departure_id, instant now) const;
  void demand_turn(departure_id) const;
  bool travels_then(document_hash, waiting_wish const&) const;
  void demand_wishes(join_waitlist const&, order_waitlisted const&) const;
  void look_at(departure_id);
  void look_again();
  void stop_waiting(order_view const&);
  void give(held_ticket const&);
  void cut_waitlist(departure_id, stop_index runs_from, stop_index runs_to, instant);
  bool is_over(order_view const&) const;
  void end(order_view&, order_status);
  order_view& order(order_id);

  railway const* railway_;
  sale_limits limits_;
  seat_policy policy_;
  std::int64_t minor_per_segment_;
  quota_terms quotas_;
  seat_grid grid_;
  std::map<order_id, order_view> orders_;
  std::set<order_id> left_;
  std::map<order_id, instant> over_since_;  // seen to be over, and not gone yet
  std::set<departure_id> opened_;
  std::set<departure_id> closed_;
  std::map<departure_id, std::pair<stop_index, stop_index>> run_;  // of those not run as a whole
  // Not served yet, and what its passengers may be moved to.
  std::map<departure_id, std::vector<departure_id>> disrupted_;
  bool serving_ = false;  // the record is about them
  bool changing_seats_ = false;               // the record is a change of seats only
  std::optional<sales_channel> changing_at_;  // from the command, since its event names none
  std::map<order_id, order_id> moved_;
  std::map<order_id, instant> bought_;  // of orders that keep the terms of another
  trip_register trips_;
  std::set<ticket_id> fee_free_;
  std::set<ticket_id> missed_;
  std::set<std::pair<order_id, departure_id>> lost_;  // until the departure is closed
  // What the record that is being folded still owes to moved, waiting and stranded orders.
  std::optional<order_tickets> owed_free_;
  ticket_set owed_refunds_;
  std::set<order_id> owed_endings_;
  std::set<order_id> owed_notices_;
  std::set<order_id> owed_protection_;

  std::map<command_id, known_key> keys_;
  std::map<std::pair<departure_id, place_class_id>, std::uint16_t> standing_caps_;
  std::map<document_hash, std::multiset<std::int32_t>> student_days_;
  std::map<account_id, std::pair<std::int32_t, int>> cancelled_;  // on which day, in fifths
  std::map<order_id, std::vector<gone_tickets>> gone_;
  std::set<order_id> changed_;        // orders whose old tickets are gone
  std::vector<order_id> queue_;       // in the order in which they paid
  std::set<departure_id> to_serve_;   // seats came back, and somebody waits there
  std::set<order_id> deposits_paid_;  // whatever became of them
  till cash_;
};

inline bool is_in(ticket_mask mask, std::size_t i) {
  return mask.has(i);
}

inline bool is_live(order_view const& o) {
  return o.status == order_status::reserved || o.status == order_status::ticketed;
}

}  // namespace chepiao::sim
