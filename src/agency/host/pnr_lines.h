#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "agency/host/journey_line.h"
#include "agency/host/turn.h"

namespace chepiao::host {

// What stands in a booking, in the order in which it is numbered.
enum class element_kind : std::uint8_t {
  person,
  journey,
  office_contact,
  contact,
  time_limit,
  document,
  ticket,
  note,
  core_order,
  remark,
  authority,
  fare,
  office,
};
struct element {
  element_kind kind{};
  std::size_t index = 0;  // in its list
  std::string text;
};
// Numbered from 1, wherever they are shown: nothing depends on the page.
std::vector<element> elements_of(turn const&, draft const&);

// The whole booking: what RT shows.
page booking_page(turn const&, draft const&);

// A journey of the booking with its seats.
struct booked_journey {
  journey_line line;
  std::vector<std::string> seats;
  std::vector<std::size_t> tickets;  // of the order
};
std::vector<booked_journey> journeys_of(turn const&, draft const&);

// Who still travels on it, by their places among its people; all when nobody does.
std::vector<std::size_t> travelling(draft const&);
// The tickets that somebody has in the order and has not given back.
std::vector<std::uint8_t> tickets_of(order_view const&, person const&);
// Were there ever any? Of seats that are only held there are none.
bool is_issued(order_view const&);
// "OPEN FOR USE", "REFUNDED" ...
std::string_view ticket_status(order_view const&, std::size_t ticket);

}  // namespace chepiao::host
