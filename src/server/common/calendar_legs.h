#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "sales/command/reply.h"

namespace chepiao::api {

// What one calendar event stands for now: the tickets of an order for one train and stretch.
struct calendar_leg {
  ticket_id id;  // the first ticket that the event ever had
  order_view const* order = nullptr;
  ticket_mask tickets{};   // bit by bit, also those that are gone
  bool has_moved = false;  // to another ride than it first stood for

  std::size_t first_ticket() const;
  // Passengers whose tickets are in several orders, as after a change of seats, share the event.
  bool shares_event_with(calendar_leg const&) const;
};

// Every event that the booking has had, from its orders, oldest first. A change takes over the id
// of a leg once all tickets of that leg are replaced. Refunded tickets do not count as replaced,
// since a refund after the change would then alter an id that calendars already have.
std::vector<calendar_leg> calendar_legs(std::span<order_view const> orders);

}  // namespace chepiao::api
