#include "agency/dispatch/apply.h"
#include "platform/base/check.h"

namespace chepiao::agency {

void move_money(book& b, event const& e, fine_units held) {
  for (auto const& moved : transfers_of(e, held)) {
    b.money.move(moved);
  }
}

void apply(book& b, funds_changed const& e, instant at) {
  CHECK(b.paid_requests.add(e.what.request, payment_of(e.what)));
  b.paid.push_back({at, e.what.request});
  move_money(b, e, {});
  if (e.what.is_reversal()) b.money.note_overdraft(e.what.user);
}

void apply(book& b, credit_set const& e, instant) {
  b.money.set_credit(e.what.user, e.what.limit);
}

}  // namespace chepiao::agency
