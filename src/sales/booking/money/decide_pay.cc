#include "sales/booking/decide.h"
#include "sales/booking/disruptions/protect_journeys.h"
#include "sales/booking/money/paid_order.h"
#include "sales/booking/orders/own_order.h"
#include "sales/command/counter_refusals.h"

namespace chepiao {
namespace {

result<void> check_tenders(pay_order const& asked, minor_units due) {
  if (asked.tenders.empty()) return {};
  if (asked.method != payment_method::counter)
    return refuse(refusal_code::invalid_field, "tenders");
  for (auto const& each : asked.tenders) {
    if (each.amount < minor_units{} || each.amount > due) {
      return refuse(refusal_code::tenders_mismatch, "tenders");
    }
    due = due - each.amount;
  }
  if (due != minor_units{}) return refuse(refusal_code::tenders_mismatch, "tenders");
  return {};
}

// Money that is there at once is a payment from its first to its last step. Each tender is a
// payment of its own, so that no refund gives it more than it paid.
result<void> add_payments(book const& b,
                          std::uint32_t slot,
                          pay_order const& asked,
                          std::vector<event>& events) {
  auto const& o = b.order(slot);
  auto const shares = asked.tenders.empty()
                          ? std::vector{tender_share{.tender = {}, .amount = b.due(slot)}}
                          : asked.tenders;
  auto id = asked.payment;
  for (auto const& each : shares) {
    if (each.amount == minor_units{}) continue;
    if (b.payments().find(id) != nullptr) return refuse(refusal_code::invalid_field, "payment");
    events.emplace_back(payment_begun{.payment = id,
                                      .order = o.id,
                                      .account = b.owner(o),
                                      .method = asked.method,
                                      .money = b.money(o),
                                      .amount = each.amount,
                                      .staff = asked.staff,
                                      .tender = each.tender});
    events.emplace_back(payment_received{.payment = id, .pays_for = o.id, .reference = {}});
    ++id.low;
  }
  return {};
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
  TRY(check_tenders(asked, b.due(slot)));

  auto out = outcome{.events = {},
                     .answer = recorded_result{.order = o.id, .status = status_once_paid(b, slot)}};
  out.events.reserve(5);
  if (asked.method != payment_method::sandbox) {
    TRY(add_payments(b, slot, asked, out.events));
  }
  add_paid(b, slot, asked.method, out.events);
  protect_paid_change(b, s, slot, now, out.events);
  return out;
}

}  // namespace chepiao
