#pragma once

#include <span>
#include <vector>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/journeys/journeys.h"

namespace chepiao {

// What one passenger gives up in a change: consecutive legs of one journey.
struct replaced_legs {
  passenger_ref who;
  travel_plan const* plan = nullptr;
  std::span<journey_leg const> legs;
  ticket_set live{};
  ticket_set lost{};
  ticket_terms terms{};  // from the first leg to the last, at the price of the live tickets
  std::vector<after_sale_rules const*> rules{};  // of each leg; null: it was sold under none
  instant free_until{};                          // from then on the rules apply
};

// In the order of the passengers' first tickets in the command; they point into the plans.
// Refusals: not_changeable, already_refunded, quote_expired, unknown_ticket, change_pending,
// already_checked_in, invalid_field (tickets that do not belong together), change_too_late,
// too_many_changes.
result<std::vector<replaced_legs>> legs_to_replace(
    book const&, sale const&, std::span<travel_plan const>, change_tickets const&, instant now);

}  // namespace chepiao
