#pragma once

#include <algorithm>
#include <vector>

#include "sales/event/ticket_offer.h"

namespace chepiao {

// A ticket's discounts as its buyer is shown them: one sum for each kind that takes something off.
inline std::vector<bundle_discount> discounts_by_kind(ticket_offer const& offer) {
  auto out = std::vector<bundle_discount>{};
  for (auto const& each : offer.discounts) {
    if (auto const same = std::ranges::find(out, each.kind, &bundle_discount::kind);
        same != out.end()) {
      same->amount += each.amount;
    } else if (each.amount > minor_units{}) {
      out.push_back({.kind = each.kind, .amount = each.amount});
    }
  }
  return out;
}

}  // namespace chepiao
