#include "sales/booking/paid_order.h"

namespace chepiao {

void add_paid(book const& b,
              std::uint32_t slot,
              payment_method method,
              std::vector<event>& events,
              bool is_test) {
  auto const& o = b.order(slot);
  events.emplace_back(
      payment_captured{.order = o.id, .method = method, .amount = b.due(slot), .is_test = is_test});
  if (o.status == order_status::init) {
    return;
  }
  if (auto const* const change = b.changes().find(slot)) {
    events.emplace_back(tickets_changed{.order = o.id,
                                        .credit = change->credit,
                                        .returned = change->left_over(b.total(o)),
                                        .old_order = change->old_order,
                                        .others = change->others});
  }
  events.emplace_back(order_ticketed{o.id});
}

order_status status_once_paid(book const& b, std::uint32_t slot) {
  return b.order(slot).status == order_status::init ? order_status::paid : order_status::ticketed;
}

bool holds_cancelled_ride(book const& b, std::uint32_t slot) {
  auto const& o = b.order(slot);
  for (auto i = std::size_t{0}; o.status == order_status::reserved && i < o.tickets; ++i) {
    auto const& t = b.ticket(o, i);
    if (auto const& status = b.departure(t).status; status && status->skips_either(t.from, t.to)) {
      return true;
    }
  }
  return false;
}

}  // namespace chepiao
