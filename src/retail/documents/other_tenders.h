#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

#include "retail/documents/paper_invoice.h"

// What a voucher or another tender paid of a monthly invoice's bookings is stored as a line without
// tax, so that the invoice's total is what the account owes. It is a payment, and no supply, so
// documents show it after the total.

namespace chepiao {

// The `product` of such a line. No product can have this code.
inline constexpr auto kOtherTenderProduct = std::string_view{"(other tender)"};

// Removes those lines and returns them. They stay if there is no other, as an invoice needs one.
inline std::vector<invoice_line> take_other_tenders(paper_invoice& from) {
  auto const tenders = std::ranges::stable_partition(
      from.lines, [](invoice_line const& l) { return l.product != kOtherTenderProduct; });
  if (tenders.size() == from.lines.size()) return {};
  auto out = std::vector<invoice_line>{tenders.begin(), tenders.end()};
  from.lines.erase(tenders.begin(), tenders.end());
  return out;
}

}  // namespace chepiao
