#pragma once

#include <span>

#include "catalog/fare/tax_rules.h"
#include "catalog/timetable/timetable.h"
#include "sales/event/event.h"

// The tax that a sale is recorded with (docs/guide/tax.md). Without rates, nothing is recorded.

namespace chepiao {

// Sets the tax of an order's tickets. Each rate is rounded once for the order, as on its invoice.
// Without a timetable, every ride is in the seller's country and of unknown length.
void set_tax(std::span<held_ticket>, tax_rules const&, timetable const*, service_day sold_on);

// Removes those extras with their tax. All other tax stays as it was sold.
void remove_extras(ticket_offer&, bool (sold_extra::*is_removed)() const);

// A pass is taxed like the longest ride between its stations. A gift card has no tax: what it pays
// for is taxed.
void set_tax(card_terms&, tax_rules const&, timetable const*, service_day sold_on);

}  // namespace chepiao
