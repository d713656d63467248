#include "sales/booking/disruptions/returned_code.h"

#include <algorithm>
#include <optional>

#include "sales/booking/orders/booking_orders.h"

namespace chepiao {
namespace {

std::optional<promo_use> booking_code(book const& b, std::uint32_t slot, bool is_returned) {
  auto const first = b.slot_of(booking_id(b, slot));
  return first != book::kNone && b.supplement(first).has_returned_code == is_returned
             ? b.promos().use_of(first)
             : std::nullopt;
}

}  // namespace

std::string code_to_return(book const& b,
                           sale const& s,
                           std::uint32_t slot,
                           ticket_set const& refunded) {
  auto const use = booking_code(b, slot, /*is_returned=*/false);
  // A void of format 3 gave the use back without marking the booking.
  if (!use || b.promos().uses_by(use->code, b.owner(b.order(slot))) == 0) return {};
  auto is_cancelled = false;
  for (auto const& plan : booking_plans(b, s, slot)) {
    for (auto const& journey : plan) {
      for (auto const& leg : journey.legs) {
        auto const id = leg.tickets.front();
        if (leg.state != leg_state::lost && !has_ticket(refunded, id)) return {};
        is_cancelled = is_cancelled || !leg.runs();
      }
    }
  }
  return is_cancelled ? use->code : "";
}

std::string code_to_retake(book const& b, std::uint32_t slot) {
  auto const use = booking_code(b, slot, /*is_returned=*/true);
  if (!use) return {};
  auto const& code = *b.promos().find(use->code);
  auto const has_room = [](std::uint32_t uses, std::uint32_t max) {
    return max == 0 || uses < max;
  };
  return has_room(code.uses, code.definition.terms.max_uses) &&
                 has_room(b.promos().uses_by(use->code, b.owner(b.order(slot))),
                          code.definition.terms.max_uses_per_account)
             ? use->code
             : "";
}

}  // namespace chepiao
