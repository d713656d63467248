#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "agency/host/pnr.h"
#include "sales/journeys/booking_view.h"
#include "sales/read_model/money_line.h"

// A booking as one PNR shows it: the tickets of the PNR's passengers, from all of its orders. It is
// derived at each command and never stored. Pure.

namespace chepiao::host {

enum class ticket_state : std::uint8_t { open, checked_in, lost, refunded, exchanged };

struct pnr_ticket {
  ticket_id id;
  std::size_t serial = 0;  // its place among all tickets that the booking has had; never changes
  std::size_t person = 0;  // among the PNR's people
  held_ticket sold;
  ticket_route route;
  ticket_state state{};

  bool is_live() const { return state == ticket_state::open || state == ticket_state::checked_in; }
  // A ticket that a disruption has refunded can still be rebooked.
  bool is_changeable() const { return is_live() || state == ticket_state::lost; }
  std::string_view status() const;  // "OPEN FOR USE", "REFUNDED" ...
};

struct pnr_booking {
  order_view first;  // the order as which it was booked, whose id is the booking's reference
  // Once issued: TICKETED while one of these passengers has a ticket, and then REFUNDED.
  order_status status{};
  minor_units total{};              // of all tickets of the booking that were not exchanged
  std::vector<pnr_ticket> tickets;  // in order of travel; the exchanged ones come last

  bool is_issued() const {
    return status == order_status::ticketed || status == order_status::refunded;
  }
  std::vector<pnr_ticket> live_tickets_of(std::size_t person) const;
};

// Whether it has tickets that were paid for, or has had any.
bool has_issued(order_view const&);

// A change counts once it is paid. `money` tells when that was.
pnr_booking booking_of_pnr(booking_view const&,
                           std::span<money_line const> money,
                           std::span<person const>);
// Of a booking that has only this order.
pnr_booking booking_of_order(order_view, pnr const&);

}  // namespace chepiao::host
