#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "catalog/fare/after_sale.h"
#include "platform/base/result.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"

// A booking and its journeys (docs/internals/adr/0028).

namespace chepiao {

enum class leg_state : std::uint8_t {
  valid,
  not_running,  // its tickets are live, but the train or one of its stops is cancelled
  lost,         // the operator could not carry it, and has refunded its tickets
  missed,       // the train before it is expected too late
  unreachable,  // an earlier leg of its journey is in one of the three states above
};

// Where a leg begins and ends, and its scheduled times at the sale.
struct leg_ends {
  station_id from{};
  station_id to{};
  instant departs{};
  instant arrives{};
  bool is_known = true;  // not so for some tickets of release 0.1.0
};

// One train of a journey.
struct journey_leg {
  std::vector<ticket_id> tickets;  // several for a passenger who changes seats on the way
  ticket_route route;              // from boarding to alighting
  departure_id departure;
  stop_index from{};  // as in its tickets
  stop_index to{};
  place_class_id place_class{};
  leg_state state{};
  bool is_checked_in = false;    // unknown in a view of the order store
  bool is_continuation = false;  // the operator has split it off the leg before

  station_id origin() const { return route.current().from.station.id; }
  station_id destination() const { return route.current().to.station.id; }
  bool runs() const { return state != leg_state::lost && !route.status.cancelled; }
  operator leg_ends() const {
    return {origin(), destination(), route.sold.from.at, route.sold.to.at,
            !route.sold.numbers.empty()};
  }
};

// A refund without a fee. The engine has quoted it: pass `tickets` as `booking_tickets`.
struct refund_offer {
  std::vector<ticket_id> tickets;
  minor_units amount{};
  instant until{};  // when the right of the first of them ends, by the times expected now
};

// What the passengers of a disrupted journey may do free of charge.
struct journey_remedies {
  // The legs from this one on are not travelled yet. A change of their tickets, lost ones included,
  // to the same destination and class has no fee and costs no more than they did.
  std::size_t first_open_leg = 0;
  instant not_before{};                              // when the party can leave that leg's station
  std::optional<refund_offer> refund{};              // none: no ticket is left to refund
  std::optional<refund_offer> refund_with_return{};  // also their other journeys, if there are any
  // The legs have left by now, so all this is for those who did not travel.
  bool is_for_unused = false;
};

enum class journey_progress : std::uint8_t {
  not_begun,
  aboard,
  set_down,  // at a stop on the way, to change or because the vehicle has ended there
  arrived,
};

// A chain of connecting trains to one destination, for the passengers who share all of them.
struct party_journey {
  std::vector<passenger_ref> passengers;
  std::vector<journey_leg> legs;               // in order of travel; never empty
  std::optional<journey_remedies> remedies{};  // only in an answer of the engine

  std::optional<std::size_t> first_broken_leg() const;
  bool is_lost() const;  // all its legs are
  // By expected times and check-ins. `leg` is the one that is ridden, or else the next.
  struct position {
    journey_progress progress{};
    std::size_t leg = 0;
  };
  position position_at(instant now) const;
};

// What something costs if it is done now with one ticket alone.
struct ticket_action {
  minor_units fee{};
  minor_units reclaimed{};  // the part of it that is a lost discount
  minor_units to_return{};
  minor_units already_returned{};  // the part of it that the buyer has from reversals
  instant until{};                 // the end of this fee, by the times expected now
};

struct ticket_actions {
  ticket_id ticket;
  result<ticket_action> refund;
  result<ticket_action> change;  // for a ticket of the same price
  result<ticket_action> seat;
  result<ticket_action> extras;
  // The ticket as its rules see it; none while a disruption makes it free.
  std::optional<ticket_terms> terms{};
};

// An order with all its changes and moves.
struct booking_view {
  std::vector<order_view> orders;       // the first order, then the others by time; never empty
  std::vector<party_journey> journeys;  // by departure
  bool no_credit = false;               // a refund as credit would be refused
  std::optional<std::vector<ticket_actions>> actions{};  // of the live tickets; only on request
};

}  // namespace chepiao
