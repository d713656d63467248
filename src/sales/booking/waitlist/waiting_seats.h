#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "sales/booking/state/book.h"
#include "sales/event/event.h"
#include "sales/inventory/departure_stock.h"
#include "sales/offer/rules.h"

namespace chepiao {

// A waitlist sells as the shop does.
constexpr auto kWaitlistChannel = sales_channel::web;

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

// Whether the passengers' extras have room on that stretch, and their passes a ride.
bool has_room_for_products(book const&,
                           selling_rules const&,
                           std::span<waiting_passenger const>,
                           waiting_wish const&);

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
