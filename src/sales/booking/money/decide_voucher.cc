#include <algorithm>

#include "sales/booking/decide.h"
#include "sales/booking/disruptions/protect_journeys.h"
#include "sales/booking/money/paid_order.h"
#include "sales/booking/money/voucher_state.h"
#include "sales/booking/orders/own_order.h"
#include "sales/command/product_refusals.h"

// Paying with vouchers, and issuing and voiding them.

namespace chepiao {
namespace {

constexpr auto kRedemptionsPerOrderMax = 8;

}  // namespace

result<outcome> decide(book const& b, sale const& s, redeem_voucher const& asked, instant now) {
  auto const slot = TRY(asked.staff != account_id{} ? any_order(b, asked.order)
                                                    : own_order(b, asked.order, asked.account));
  TRY(check_payable(b, slot, now));
  auto const& o = b.order(slot);
  auto const* const card = b.cards().find(slot);
  if (b.due(slot) == minor_units{} || b.supplement(slot).redemptions >= kRedemptionsPerOrderMax ||
      (card != nullptr && card->terms.kind == product_kind::gift_card)) {
    return refuse(refusal_code::voucher_not_applicable, "code");
  }
  auto const voucher = view_of(b, asked.voucher, b.money(o));
  if (voucher.is_void || voucher.balance == minor_units{}) {
    return refuse(refusal_code::unknown_voucher, "code");
  }
  auto const amount = std::min(voucher.spendable(), b.due(slot));
  if (amount == minor_units{}) return refuse(refusal_code::voucher_blocked, "code");
  if (b.payments().find(asked.payment) != nullptr) {
    return refuse(refusal_code::invalid_field, "payment");
  }
  auto out = outcome{.events = {voucher_redeemed{.order = o.id,
                                                 .voucher = asked.voucher,
                                                 .payment = asked.payment,
                                                 .money = b.money(o),
                                                 .amount = amount}},
                     .answer = recorded_result{.order = o.id, .status = order_status{o.status}}};
  if (amount == b.due(slot)) {
    out.answer->status = status_once_paid(b, slot);
    add_paid(b, slot, payment_method::voucher, out.events, is_test_voucher(asked.voucher));
    protect_paid_change(b, s, slot, now, out.events);
  }
  return out;
}

result<outcome> decide(book const& b, sale const& s, issue_voucher const& asked, instant) {
  auto const money = s.rules.schedule.money;
  if (asked.amount <= minor_units{} || count(asked.amount) > kBalanceChangeMax) {
    return refuse(refusal_code::invalid_field, "amount");
  }
  if (b.payments().balance(asked.voucher, money) > minor_units{} ||
      b.payments().was_issued_recently(asked.voucher) ||
      b.payments().blocks().is_void(asked.voucher)) {
    return outcome{};
  }
  return outcome{.events = {voucher_adjusted{.voucher = asked.voucher,
                                             .money = money,
                                             .amount = asked.amount,
                                             .staff = asked.staff,
                                             .is_opening = asked.is_opening}},
                 .answer = {}};
}

result<outcome> decide(book const& b, sale const& s, void_voucher const& asked, instant) {
  auto const money = s.rules.schedule.money;
  auto const voucher = view_of(b, asked.voucher, money);
  if (voucher.is_void && voucher.balance == minor_units{}) {
    return refuse(refusal_code::unknown_voucher, "code");
  }
  return outcome{.events = {voucher_adjusted{.voucher = asked.voucher,
                                             .money = money,
                                             .amount = minor_units{} - voucher.balance,
                                             .staff = asked.staff,
                                             .is_final = true}},
                 .answer = {}};
}

}  // namespace chepiao
