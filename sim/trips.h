#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "sales/command/refusals.h"
#include "sales/event/event.h"

// The journeys that passengers intend to make, and their rights, for both models. The engine
// derives journeys from tickets each time; here they are fixed at purchase and edited afterwards.

namespace chepiao::sim {

// What a model knows about a ticket, or about all parts of a leg.
struct ride {
  departure_id departure;
  station_id from{};
  station_id to{};
  instant sold_departs{};
  instant sold_arrives{};
  instant departs{};  // as expected now
  instant arrives{};
  bool runs = true;
  bool awaits_move = false;  // it has lost its place, and is about to be moved or refunded
  bool is_unseated = false;  // by other coaches or a version
  bool is_freed = false;     // by an event, like the next
  bool is_marked_missed = false;
  instant free_until{};  // by its own right; 1970 without one
  instant closes{};      // 1970 once the departure is closed
  bool is_checked_in = false;
  bool is_lasting = false;  // its right outlasts its departure time
};

struct trip_leg : ride {
  order_tickets held{};
  std::size_t journey = 0;
  bool is_lost = false;
  bool is_refunded = false;
  ticket_mask escorts{};  // of a child: the adults' tickets for this leg of the order

  bool is_among(ticket_set const& set) const {
    return (mask_in(set, held.order) & held.tickets).any();
  }
};

bool cannot_connect(ride const& feeder, ride const& onward);
// Whether the rides form one journey that can be travelled.
bool is_one_journey(std::span<ride const>);

// The live and lost legs of one passenger of a booking, in order of travel.
struct passenger_trip {
  document_hash passenger{};
  std::vector<trip_leg> legs;

  // The first leg of this leg's journey, and the one after its last.
  std::size_t journey_begin(std::size_t leg) const;
  std::size_t journey_end(std::size_t leg) const;
  bool is_missed(std::size_t leg) const;
  // Whether the journey breaks at this leg or before it.
  bool is_cut_off(std::size_t leg) const;
  // Where the untravelled end of this leg's journey begins.
  std::size_t first_open(std::size_t leg, instant now) const;
  bool is_disrupted(std::size_t leg, instant now) const;
  // The first leg of this one's journey that was very late, with no check-in since; else its end.
  std::size_t first_unused(std::size_t leg, instant now) const;
  // Whether the second leg's journey is the cancelled way home from the first's, which has not
  // begun.
  bool strands(std::size_t outward, std::size_t home, instant now) const;
  // Until when the leg has no fee if all of `taken` are given back at once; 1970 if it has one.
  instant free_with(std::size_t leg, ticket_set const& taken, instant now) const;
  // The earliest of those moments for the legs among `taken`. Those after a broken journey are
  // free.
  instant free_change_until(ticket_set const& taken, instant now) const;
  // Why `route` cannot take the place of these tickets. A move keeps all journeys in order.
  std::optional<refusal_id> misfit(ticket_set const& replaced,
                                   std::span<ride const> route,
                                   bool is_move) const;
  // Checks that events have freed what is left of each broken journey. Throws `wrong`.
  void demand_protected(instant now) const;

 private:
  bool breaks_at(std::size_t leg) const;
  instant free_until(std::size_t leg) const;
  instant open_until(std::size_t leg) const;
};

using booking_trips = std::vector<passenger_trip>;

bool is_free_with(booking_trips const&, ticket_id, ticket_set const& taken, instant now);
// Whether the ticket's journey is broken, or it arrives too late for the next one.
bool has_reason_to_be_freed(booking_trips const&, ticket_id);

// The trips of all bookings, by first order.
class trip_register {
 public:
  using ride_source = std::function<ride(ticket_id)>;

  void buy(order_id, std::span<held_ticket const>, ride_source const&);
  void change(order_id booking, ticket_set const& replaced, order_id, std::span<held_ticket const>);
  // Legs that the operator cannot carry stay, as lost ones.
  void refund(order_id booking, tickets_refunded const&, ride_source const&);
  void forget(order_id booking) { trips_.erase(booking); }

  booking_trips of(order_id booking, ride_source const&) const;

 private:
  std::map<order_id, booking_trips> trips_;   // their rides are filled in when they are read
  std::map<order_id, ticket_mask> unseated_;  // and refunded
};

}  // namespace chepiao::sim
