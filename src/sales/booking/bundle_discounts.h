#pragma once

#include <cstdint>
#include <span>

#include "sales/booking/replaced_legs.h"
#include "sales/booking/ticket_pricing.h"

// Discounts for tickets that are bought together: transfers, returns and groups. lost_discounts.h
// has what becomes of them when a part is given up.

namespace chepiao {

// For a new order: transfer fares, and then the higher of the return and the group discount.
void add_bundle_discounts(pricing const&, std::span<passenger_ref const>, std::span<held_ticket>);

// For one passenger's new legs in a change, which are one journey. They take over the discounts of
// the replaced tickets as a share of their fare if `inherits`. Transfer fares are worked out anew,
// unless one joins the new legs to a part of the old journey that stays. A group discount needs
// enough passengers `together`. One that has been paid back stays at its amount.
// `new_bundle` is a number that the booking has not used.
void carry_bundle_discounts(pricing const&,
                            passenger_ref const&,
                            replaced_legs const& replaced,
                            bool inherits,
                            std::size_t together,
                            std::uint16_t new_bundle,
                            std::span<held_ticket>);
// Numbers from this one on are not used by add_bundle_discounts.
constexpr auto kFirstBundleOfChanges = std::uint16_t{64 * 64};

}  // namespace chepiao
