#include "sales/booking/disruptions/journey_rights.h"

#include <algorithm>

#include "sales/booking/after_sale/ticket_terms.h"
#include "sales/command/expected_times.h"

namespace chepiao {
namespace {

// 1970 once a ticket is checked in or the departure is closed.
instant leg_closes_at(book const& b, journey_leg const& leg) {
  auto out = instant::max();
  for (auto const id : leg.tickets) {
    auto const ticket = b.ticket(id);
    auto const& row = b.departure(ticket);
    if (!row.stock || (ticket.checked_in && leg.state != leg_state::lost)) return {};
    if (row.closes_at != instant{}) out = std::min(out, row.closes_at);
  }
  return out;
}

}  // namespace

instant leg_free_until(book const& b, journey_leg const& leg) {
  auto until = leg_closes_at(b, leg);
  if (leg.state != leg_state::valid) return until;
  // The right ends when the first part that has it leaves.
  auto has_right = false;
  for (auto const id : leg.tickets) {
    if (auto const own = fee_free_until(b, b.order(id.order), id.index); own != instant{}) {
      has_right = true;
      until = std::min(until, own);
    }
  }
  return has_right ? until : instant{};
}

instant leg_open_until(book const& b, journey_leg const& leg) {
  return std::max(leg_free_until(b, leg),
                  std::min(leg_closes_at(b, leg), expected_departure(leg.route)));
}

std::span<journey_leg const> open_legs(book const& b, party_journey const& journey, instant now) {
  auto first = journey.legs.size();
  while (first > 0 && now < leg_open_until(b, journey.legs[first - 1])) {
    --first;
  }
  return std::span{journey.legs}.subspan(first);
}

bool is_disrupted(book const& b, party_journey const& journey, instant now) {
  return std::ranges::any_of(open_legs(b, journey, now),
                             [&](journey_leg const& leg) { return now < leg_free_until(b, leg); });
}

ticket_set free_together(book const& b,
                         std::span<travel_plan const> plans,
                         ticket_set const& taken,
                         instant now) {
  auto const is_kept = [&](journey_leg const& leg) {
    return leg.state != leg_state::lost && !has_ticket(taken, leg.tickets.front());
  };
  auto out = ticket_set{};
  for (auto const& plan : plans) {
    auto gives_up = false;
    for (auto const& journey : plan) {
      gives_up = gives_up || (is_disrupted(b, journey, now) &&
                              std::ranges::none_of(open_legs(b, journey, now), is_kept));
      for (auto const& leg : journey.legs) {
        if (now < (gives_up ? leg_open_until(b, leg) : leg_free_until(b, leg))) {
          add_to(out, leg.tickets);
        }
      }
    }
  }
  return out;
}

}  // namespace chepiao
