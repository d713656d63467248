#include "sales/booking/decide.h"
#include "sales/booking/orders/check_account.h"

namespace chepiao {

namespace {

bool counts(sale const& s, order_row const& o) {
  return s.rules.limits.unpaid == sale_limits::unpaid_rule::as_cancelled &&
         o.status == order_status::reserved;
}

}  // namespace

result<outcome> decide(book const& b, sale const& s, expire_holds const& asked, instant now) {
  auto out = outcome{};
  for (auto const slot : b.expired_by(now, asked.waitlist_delay, kExpiredPerRecordMax)) {
    auto const& o = b.order(slot);
    auto ended = order_expired{.order = o.id};
    if (counts(s, o)) {
      ended.counted_on = s.rules.schedule.today(now);
      ended.fifths = cancellation_fifths(b, o);
    }
    out.events.emplace_back(ended);
  }
  return out;
}

}  // namespace chepiao
