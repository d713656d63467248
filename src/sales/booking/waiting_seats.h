#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "sales/booking/book.h"
#include "sales/booking/rules.h"
#include "sales/event/event.h"
#include "sales/inventory/departure_stock.h"

namespace chepiao {

// A departure that somebody waits for, as the timetable has it.
struct awaited_departure {
  selling_rules const& rules;
  service const& train;
  departure_row const& at;
  instant now;
};

// Where a whole party of this size could travel as it wishes: seats for all, else places to stand
// for all where that will do. Seats that a quota keeps for others are not theirs. Nothing when
// neither is left, or the departure has no such class or stops.
std::optional<ticket_place> place_for(awaited_departure const&,
                                      waiting_wish const&,
                                      std::size_t people);

// Who waits and may be given a place now, by the rule of docs/guide/waitlist.md: of all requests
// for the departure that fit, the one with the lowest rank; of its wishes for the departure that
// fit, the one it likes best.
struct next_in_line {
  std::uint32_t order = 0;  // slot
  waiting_wish const* wish = nullptr;
  ticket_place place{};
};
std::optional<next_in_line> find_next_in_line(book const&, awaited_departure const&);

}  // namespace chepiao
