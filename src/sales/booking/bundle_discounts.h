#pragma once

#include <cstdint>
#include <span>

#include "sales/booking/replaced_legs.h"
#include "sales/booking/ticket_pricing.h"

// Discounts for tickets that are bought together: transfers, returns and groups. Whoever gives up a
// part of such a bundle pays back the discount on the rest.

namespace chepiao {

// For a new order: transfer fares, and then the higher of the return and the group discount.
void add_bundle_discounts(pricing const&, std::span<passenger_ref const>, std::span<held_ticket>);

// For one passenger's new legs in a change, which are one journey. They take over the discounts of
// the replaced tickets as a share of their fare if `inherits`. Transfer fares are worked out anew,
// unless one joins the new legs to a part of the old journey that stays. A group discount needs
// enough passengers `together`. `new_bundle` is a number that the booking has not used.
void carry_bundle_discounts(pricing const&,
                            passenger_ref const&,
                            replaced_legs const& replaced,
                            bool inherits,
                            std::size_t together,
                            std::uint16_t new_bundle,
                            std::span<held_ticket>);
// Numbers from this one on are not used by add_bundle_discounts.
constexpr auto kFirstBundleOfChanges = std::uint16_t{64 * 64};

struct bundle_removal {
  ticket_set const& removed;
  ticket_set const& excused;  // those of them that a disruption has made free
  std::span<held_ticket const> added = {};
};
// What the other tickets of the booking lose of their discounts, and has not been paid back yet.
// Refusal: change_pending, if that depends on a change that awaits payment.
result<minor_units> discounts_to_reclaim(book const&, std::uint32_t slot, bundle_removal const&);

}  // namespace chepiao
