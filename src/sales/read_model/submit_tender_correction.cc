#include "sales/read_model/submit_tender_correction.h"

#include <algorithm>

#include "sales/read_model/funding.h"

namespace chepiao {

result<bool> submit_tender_correction(stored_copies const& copies, tender_corrected e) {
  return copies.once(e.request, e.digest, [&](std::uint64_t last_number) -> result<void> {
    e.number = last_number + 1;
    auto const decided = copies.submit(correct_tender{e});
    if (decided || decided.error().code != refusal_code::unknown_order) return decided;

    // Only a copy that is read after the order has left is sure to have all its refunds.
    TRY(copies.catch_up());
    auto const booking = copies.orders.find_booking(e.order);
    if (!booking) return decided;
    auto held = minor_units{};
    for (auto const& each : funding_left(*booking)) {
      if (each.source.is_tender(e.from)) held = each.amount;
    }
    if (auto const& first = booking->orders.front(); first.is_opening && e.from.empty()) {
      held = std::max(held - first.total, minor_units{});  // no clerk has taken that
    }
    return copies.submit(correct_tender{e, held});
  });
}

}  // namespace chepiao
