#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/state/book.h"
#include "sales/command/command.h"

namespace chepiao {

// The tickets of an order that something is asked of, with those that go with them; all
// that are left when none are named. Refusals: quote_expired, unknown_ticket, invalid_field (one
// named twice), already_refunded, change_pending.
result<ticket_mask> wanted_tickets(book const&,
                                     std::uint32_t order,
                                     std::vector<std::uint8_t> const& indices,
                                     std::optional<quoted_cost> const&,
                                     instant now);

// Refusals: already_refunded if its tickets are gone, `otherwise` if it never had any.
result<void> check_ticketed(order_row const&, refusal_id otherwise);

// Does it cost what was told? Refusal: quote_outdated.
result<void> check_quoted(std::optional<quoted_cost> const&, quote_view const&);

// Calls visit(index) for each ticket, lowest first.
template <typename Visit>
void visit_tickets(ticket_mask mask, Visit const& visit) {
  for (auto const index : ticket_indices(mask)) {
    visit(index);
  }
}

}  // namespace chepiao
