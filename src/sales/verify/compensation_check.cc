#include "sales/verify/compensation_check.h"

namespace chepiao {

void compensation_check::paid(tickets_compensated const& e,
                              std::span<held_ticket const> tickets,
                              ticket_mask gone,
                              findings& out) {
  out.demand((listed_tickets(e.tickets) & gone).empty(), "refunded_and_compensated", e.order);
  for (auto const& [index, amount] : e.tickets) {
    auto& sum = paid_[{e.order, index}];
    sum += count(amount);
    out.demand(index < tickets.size() && count(amount) >= 0 &&
                   (e.voucher != voucher_id{} || sum <= count(tickets[index].price)),
               "compensation_exceeds_price", e.order);
  }
}

void compensation_check::given_back(ticket_set const& tickets, findings& out) const {
  for (auto const id : ticket_ids_in(tickets)) {
    out.demand(!has(id), "refunded_and_compensated", id.order);
  }
}

}  // namespace chepiao
