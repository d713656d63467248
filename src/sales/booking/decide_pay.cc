#include "sales/booking/decide.h"
#include "sales/booking/own_order.h"
#include "sales/booking/paid_order.h"
#include "sales/booking/protect_journeys.h"

namespace chepiao {
namespace {

// Money that is there at once is a payment from its first to its last step.
void add_payment(book const& b,
                 std::uint32_t slot,
                 pay_order const& asked,
                 std::vector<event>& events) {
  auto const& o = b.order(slot);
  events.emplace_back(payment_begun{.payment = asked.payment,
                                    .order = o.id,
                                    .account = b.owner(o),
                                    .method = asked.method,
                                    .money = b.money(o),
                                    .amount = b.due(slot),
                                    .staff = asked.staff});
  events.emplace_back(
      payment_received{.payment = asked.payment, .pays_for = o.id, .reference = {}});
}

}  // namespace

result<outcome> decide(book const& b, sale const& s, pay_order const& asked, instant now) {
  auto const at_counter = asked.staff != account_id{};
  auto const slot =
      TRY(at_counter ? any_order(b, asked.order) : own_order(b, asked.order, asked.account));
  auto const& o = b.order(slot);
  TRY(check_payable(b, slot, now));
  auto const is_possible = at_counter ? asked.method == payment_method::counter
                                      : asked.method == payment_method::sandbox ||
                                            asked.method == payment_method::balance;
  if (!is_possible) return refuse(refusal_code::unsupported_payment_method, "method");
  if (asked.method == payment_method::balance &&
      b.payments().balance(asked.account, b.money(o)) < b.due(slot)) {
    return refuse(refusal_code::insufficient_balance);
  }

  auto out = outcome{.events = {},
                     .answer = recorded_result{.order = o.id, .status = status_once_paid(b, slot)}};
  out.events.reserve(5);
  // What costs nothing needs no money.
  if (asked.method != payment_method::sandbox && b.due(slot) > minor_units{}) {
    if (b.payments().find(asked.payment) != nullptr) {
      return refuse(refusal_code::invalid_field, "payment");
    }
    add_payment(b, slot, asked, out.events);
  }
  add_paid(b, slot, asked.method, out.events);
  protect_paid_change(b, s, slot, now, out.events);
  return out;
}

}  // namespace chepiao
