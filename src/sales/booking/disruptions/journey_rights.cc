#include "sales/booking/disruptions/journey_rights.h"

#include <algorithm>

#include "sales/booking/after_sale/compensated_tickets.h"
#include "sales/booking/after_sale/ticket_terms.h"
#include "sales/command/expected_times.h"

namespace chepiao {
namespace {

// 1970 once the departure is closed or the ride compensated. A check-in may end it earlier.
instant leg_closes_at(book const& b, journey_leg const& leg) {
  auto out = instant::max();
  for (auto const id : leg.tickets) {
    auto const& row = b.departure(b.ticket(id));
    if (!row.stock ||
        !check_not_compensated(b.compensated(b.slot_of(id.order)), ticket_bit(id.index))) {
      return {};
    }
    if (leg.state != leg_state::lost) out = std::min(out, used_from(b, id));
    if (row.closes_at != instant{}) out = std::min(out, row.closes_at);
  }
  return out;
}

bool has_lasting_right(book const& b, journey_leg const& leg) {
  return leg.state != leg_state::lost && std::ranges::all_of(leg.tickets, [&](ticket_id id) {
           return b.rights_of(b.order(id.order), id.index).is_lasting;
         });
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
  // As for refunds, a train that leaves early shortens no deadline.
  auto const deadline = leg.route.current().from.at + leg.route.status.departure_delay;
  return std::max(leg_free_until(b, leg), std::min(leg_closes_at(b, leg), deadline));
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

std::span<journey_leg const> unused_legs(book const& b, party_journey const& journey, instant now) {
  auto out = std::span<journey_leg const>{};
  for (auto i = journey.legs.size(); i > 0; --i) {
    auto const& leg = journey.legs[i - 1];
    if (leg_closes_at(b, leg) <= now) break;
    if (has_lasting_right(b, leg)) out = std::span{journey.legs}.subspan(i - 1);
  }
  return out;
}

instant leg_unused_until(book const& b,
                         travel_plan const& plan,
                         journey_leg const& leg,
                         instant now) {
  auto const is_unused = std::ranges::any_of(plan, [&](party_journey const& journey) {
    return std::ranges::count(unused_legs(b, journey, now), leg.tickets, &journey_leg::tickets) > 0;
  });
  return is_unused ? leg_closes_at(b, leg) : leg_open_until(b, leg);
}

bool strands_traveller(book const& b,
                       party_journey const& outward,
                       party_journey const& home,
                       instant now) {
  auto const is_cancelled = [](journey_leg const& leg) {
    return leg.state == leg_state::lost || leg.state == leg_state::not_running;
  };
  return &outward < &home && outward.legs.front().origin() == home.legs.back().destination() &&
         std::ranges::any_of(open_legs(b, home, now), is_cancelled) &&
         open_legs(b, outward, now).size() == outward.legs.size();
}

ticket_set free_together(book const& b,
                         std::span<travel_plan const> plans,
                         ticket_set const& taken,
                         instant now) {
  auto const is_given_up = [&](std::span<journey_leg const> legs) {
    return !legs.empty() && std::ranges::all_of(legs, [&](journey_leg const& leg) {
      return leg.state == leg_state::lost || has_ticket(taken, leg.tickets.front());
    });
  };
  auto out = ticket_set{};
  for (auto const& plan : plans) {
    auto gives_up = false;
    for (auto const& journey : plan) {
      auto const unused = unused_legs(b, journey, now);
      auto const has_no_way_home = [&](party_journey const& home) {
        return strands_traveller(b, journey, home, now) && is_given_up(open_legs(b, home, now));
      };
      gives_up = gives_up || is_given_up(unused) ||
                 (is_given_up(open_legs(b, journey, now)) &&
                  (is_disrupted(b, journey, now) || std::ranges::any_of(plan, has_no_way_home)));
      for (auto const& leg : journey.legs) {
        if (now < (gives_up ? leg_open_until(b, leg) : leg_free_until(b, leg))) {
          add_to(out, leg.tickets);
        }
      }
      for (auto const& leg : unused) {
        if (is_given_up(unused) || has_lasting_right(b, leg)) add_to(out, leg.tickets);
      }
    }
  }
  return out;
}

}  // namespace chepiao
