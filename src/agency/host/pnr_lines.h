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
  extra,
  promo,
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

// Who still travels on it or can be rebooked, by their places among its people; all when nobody does.
std::vector<std::size_t> travelling(draft const&);
// Who is number n on the screen, from 1.
asked<std::size_t> person_called(draft const&, int number);

std::string ticket_number_of(turn const&, draft const&, pnr_ticket const&);

}  // namespace chepiao::host
