#include <utility>

#include "sales/booking/decide.h"
#include "sales/booking/disruptions/kept_tickets.h"

namespace chepiao {

result<outcome> decide(book const& b, sale const& s, close_departures const&, instant now) {
  auto out = outcome{};
  for (auto const id : b.closing_by(now, kClosedPerRecordMax)) {
    if (auto refunds = refund_kept_tickets(b, s, *b.find(id), now); !refunds.empty()) {
      if (out.events.empty()) out.events = std::move(refunds);
      return out;
    }
    out.events.emplace_back(departure_closed{id});
  }
  for (auto const slot : b.cards().closing_by(now, kClosedPerRecordMax)) {
    out.events.emplace_back(card_closed{b.order(slot).id});
  }
  return out;
}

result<outcome> decide(book const& b, sale const&, settle_orders const&, instant) {
  auto out = outcome{};
  if (auto orders = b.leaving(kSettledPerRecordMax); !orders.empty()) {
    out.events.emplace_back(orders_settled{std::move(orders)});
  }
  return out;
}

}  // namespace chepiao
