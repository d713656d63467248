#include "sales/booking/after_sale/wanted_tickets.h"

#include <string>

#include "sales/booking/after_sale/compensated_tickets.h"
#include "sales/booking/after_sale/linked_tickets.h"

namespace chepiao {
namespace {

result<ticket_mask> named_tickets(order_row const& o, std::vector<std::uint8_t> const& indices) {
  auto const field = [](std::size_t i) { return "ticket_ids[" + std::to_string(i) + "]"; };
  auto mask = ticket_mask{};
  for (auto i = std::size_t{0}; i < indices.size(); ++i) {
    if (indices[i] >= o.tickets) return refuse(refusal_code::unknown_ticket, field(i));
    auto const bit = ticket_bit(indices[i]);
    if ((mask & bit).any()) return refuse(refusal_code::invalid_field, field(i));
    mask |= bit;
  }
  return mask;
}

}  // namespace

result<ticket_mask> wanted_tickets(book const& b,
                                     std::uint32_t order,
                                     std::vector<std::uint8_t> const& indices,
                                     std::optional<quoted_cost> const& quoted,
                                     instant now) {
  if (quoted && now >= quoted->valid_until) return refuse(refusal_code::quote_expired);
  auto const& o = b.order(order);
  auto const gone = b.refunded(order);
  auto mask = ticket_mask::first(o.tickets) & ~gone;
  if (!indices.empty()) {
    mask = TRY(named_tickets(o, indices));
    if ((mask & gone).any()) return refuse(refusal_code::already_refunded);
  }
  mask = with_linked(b, o, mask);
  TRY(check_not_compensated(b.compensated(order), mask));
  if ((mask & b.changes().changing_tickets(o.id)).any()) return refuse(refusal_code::change_pending);
  return mask;
}

result<void> check_ticketed(order_row const& o, refusal_id otherwise) {
  if (o.status == order_status::refunded || o.status == order_status::changed) {
    return refuse(refusal_code::already_refunded);
  }
  if (o.status != order_status::ticketed) return refuse(otherwise);
  return {};
}

result<void> check_quoted(std::optional<quoted_cost> const& quoted, quote_view const& now) {
  auto const same = !quoted || (quoted->to_pay == now.to_pay &&
                                quoted->to_return == now.to_return && quoted->fee == now.fee);
  if (!same) return refuse(refusal_code::quote_outdated);
  return {};
}

}  // namespace chepiao
