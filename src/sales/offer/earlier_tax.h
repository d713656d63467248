#pragma once

#include <span>

#include "catalog/fare/tax_rules.h"
#include "platform/base/instant.h"
#include "sales/offer/order_tax.h"

namespace chepiao {

// The rates for orders from before tax was recorded with the sale. They are fixed once, when the
// data is first opened by a release that records it.
struct earlier_tax {
  instant until{};
  tax_rules rules{};

  // Both leave alone what has its tax, or was ordered since `until`.
  void fill_in(std::span<held_ticket> tickets, instant ordered_at, service_day sold_on) const {
    if (ordered_at < until && !tickets.empty() && tickets.front().offer->tax.empty()) {
      set_tax(tickets, rules, nullptr, sold_on);
    }
  }
  void fill_in(card_terms& card, instant ordered_at, service_day sold_on) const {
    if (ordered_at < until && card.tax.empty()) set_tax(card, rules, nullptr, sold_on);
  }
};

}  // namespace chepiao
