#include "sales/verify/recall_check.h"

#include <variant>

namespace chepiao {

std::optional<recall_check::refund> as_refund(event const& any) {
  using refund = recall_check::refund;
  if (auto const* const e = std::get_if<tickets_refunded>(&any)) {
    return refund{e->order,       count(e->amount), count(e->fee), ticket_mask(e->tickets),
                  e->refunded_to, e->voucher};
  }
  if (auto const* const e = std::get_if<card_refunded>(&any)) {
    return refund{e->order, count(e->amount), count(e->fee), {}, e->refunded_to, e->voucher};
  }
  if (auto const* const e = std::get_if<fee_returned>(&any)) {
    return refund{e->order, count(e->amount), -count(e->amount), {}, e->refunded_to};
  }
  return std::nullopt;
}

void recall_check::numbered(std::uint64_t number, order_id order, findings& out) {
  out.demand(number == last_number_ + 1, "recall_out_of_turn", order);
  last_number_ = number;
}

void recall_check::recalled(order_recalled const& e, findings& out) {
  numbered(e.number, e.order, out);
  auto const [known, is_new] =
      orders_.try_emplace(e.order, remainder{e.gone, count(e.fares), count(e.fees)});
  auto const& left = known->second;
  out.demand(is_new || (e.gone == left.gone && count(e.fares) == left.fares),
             "recalled_order_differs", e.order);
}

void recall_check::refunded(order_recalled const& past, refund const& e, findings& out) {
  auto& left = orders_.at(past.order);
  auto price = std::int64_t{0};
  for (auto const index : ticket_indices(e.tickets)) {
    price += index < past.tickets.size() ? count(past.tickets[index].price) : 0;
  }
  out.demand(
      e.order == past.order && e.amount >= 0 && (e.tickets.empty() || e.amount + e.fee == price),
      "refund_of_another_amount", past.order);
  out.demand((left.gone & e.tickets).empty(), "ticket_refunded_twice", past.order);
  left.gone |= e.tickets;
  left.fares -= e.amount + e.fee;
  left.fees += e.fee;
  out.demand(left.fares >= 0 && left.fees >= 0, "refunds_exceed_captures", past.order);
}

}  // namespace chepiao
