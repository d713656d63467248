#include <algorithm>

#include "sales/booking/decide.h"
#include "sales/booking/disruptions/protect_journeys.h"
#include "sales/booking/money/paid_order.h"
#include "sales/booking/money/with_payment.h"
#include "sales/booking/orders/bought_again.h"
#include "sales/booking/orders/own_order.h"

// Payments by a provider: the buyer pays there, and the provider tells.

namespace chepiao {
namespace {

constexpr auto kOpenPerOrderMax = std::size_t{5};

bool is_unpaid(order_status status) {
  return status == order_status::reserved || status == order_status::init;
}

// The provider has the money, whatever became of the order meanwhile: it makes tickets or goes
// back, never both, never neither.
result<outcome> decide_take(book const& b,
                            sale const& s,
                            payment_row const& row,
                            take_payment const& asked,
                            instant now) {
  if (asked.amount != row.amount || asked.money != row.money || asked.reference.size() > 64) {
    return refuse(refusal_code::payment_mismatch);
  }
  if (row.state == payment_state::received) {
    if (asked.reference != row.reference) return refuse(refusal_code::payment_mismatch);
    return outcome{};
  }
  auto out = outcome{};
  out.events.reserve(5);
  auto& received = std::get<payment_received>(out.events.emplace_back(
      payment_received{.payment = asked.payment, .pays_for = {}, .reference = asked.reference}));
  auto const slot = b.slot_of(row.order);
  if (slot == book::kNone || asked.goes_back) {
    return out;
  }
  auto const& o = b.order(slot);
  if (is_unpaid(o.status) && b.due(slot) > minor_units{} && b.due(slot) <= row.amount) {
    // It is about to expire: asked again in a moment, it has.
    if (now >= o.expires_at()) return refuse(refusal_code::hold_expired);
    received.pays_for = o.id;
    received.excess = row.amount - b.due(slot);
    add_paid(b, slot, row.method, out.events, asked.is_test);
    protect_paid_change(b, s, slot, now, out.events);
    return out;
  }
  if (auto again = bought_again(b, s, slot, asked.payment, row.amount, now)) {
    received.pays_for = again->order;
    for (auto& one : again->events) {
      out.events.push_back(std::move(one));
    }
    out.events.emplace_back(payment_captured{.order = again->order,
                                             .method = row.method,
                                             .amount = row.amount,
                                             .is_test = asked.is_test});
    out.events.emplace_back(order_ticketed{again->order});
  }
  return out;
}

result<outcome> decide_settlement(payment_row const& row, settle_payout const& asked) {
  if (asked.number == 0 || asked.number > row.payouts.size()) {
    return refuse(refusal_code::unknown_payout);
  }
  if (asked.reference.size() > 64) return refuse(refusal_code::invalid_field, "reference");
  if (row.payouts[asked.number - 1U].settled) {
    return outcome{};
  }
  if (asked.is_repeat_only) return refuse(refusal_code::unknown_payout);
  if (asked.covered < minor_units{} || asked.covered > row.payouts[asked.number - 1U].amount ||
      (asked.covered > minor_units{} && row.reversals.empty())) {
    return refuse(refusal_code::payment_mismatch);
  }
  auto const by_hand = asked.staff != account_id{};
  // The report of a refund's failure can overtake the report of its success.
  if (!by_hand && row.find_reversal(asked.reference) != nullptr) {
    return refuse(refusal_code::payment_mismatch);
  }
  return outcome{
      .events = {payout_settled{.payment = asked.payment,
                                .number = asked.number,
                                .amount = row.payouts[asked.number - 1U].amount,
                                .reference = asked.reference,
                                .staff = asked.staff,
                                .covered = asked.covered,
                                .outside_provider = by_hand && is_provider(row.method)}},
      .answer = {}};
}

}  // namespace

result<outcome> decide(book const& b, sale const&, begin_payment const& asked, instant now) {
  auto const slot = TRY(own_order(b, asked.order, asked.account));
  auto const& o = b.order(slot);
  TRY(check_payable(b, slot, now));
  if (!is_provider(asked.method) || b.due(slot) <= minor_units{}) {
    return refuse(refusal_code::unsupported_payment_method, "method");
  }
  if (b.payments().open_for(o.id) >= kOpenPerOrderMax) {
    return refuse(refusal_code::payment_pending);
  }
  if (b.payments().find(asked.payment) != nullptr) {
    return refuse(refusal_code::invalid_field, "payment");
  }
  return outcome{.events = {payment_begun{.payment = asked.payment,
                                          .order = o.id,
                                          .account = asked.account,
                                          .method = asked.method,
                                          .money = b.money(o),
                                          .amount = std::max(b.due(slot), asked.minimum)}},
                 .answer = recorded_result{.order = o.id, .status = order_status{o.status}}};
}

result<outcome> decide(book const& b, sale const& s, take_payment const& asked, instant now) {
  return with_payment(b, asked.payment, asked.archived.get(), now, refusal_code::unknown_payment,
                      [&](payment_row const& row) { return decide_take(b, s, row, asked, now); });
}

result<outcome> decide(book const& b, sale const&, end_payment const& asked, instant) {
  auto const* const row = b.payments().find(asked.payment);
  if (row == nullptr) return refuse(refusal_code::unknown_payment);
  if (row->state != payment_state::open) {
    return outcome{};
  }
  return outcome{.events = {payment_ended{asked.payment}}, .answer = {}};
}

result<outcome> decide(book const& b, sale const&, settle_payout const& asked, instant now) {
  return with_payment(b, asked.payment, asked.archived.get(), now, refusal_code::unknown_payout,
                      [&](payment_row const& row) { return decide_settlement(row, asked); });
}

result<outcome> decide(book const& b, sale const& s, change_balance const& asked, instant) {
  auto const money = s.rules.schedule.money;
  if (asked.amount == minor_units{} || count(asked.amount) > kBalanceChangeMax ||
      count(asked.amount) < -kBalanceChangeMax) {
    return refuse(refusal_code::invalid_field, "amount");
  }
  if (b.payments().balance(asked.account, money) + asked.amount < minor_units{}) {
    return refuse(refusal_code::insufficient_balance);
  }
  return outcome{
      .events = {balance_changed{
          .account = asked.account, .money = money, .amount = asked.amount, .staff = asked.staff}},
      .answer = {}};
}

result<outcome> decide(book const& b, sale const&, forget_payments const&, instant now) {
  return outcome{.events = b.payments().leaving(now, kForgottenPaymentsMax), .answer = {}};
}

}  // namespace chepiao
