// The part of posting_fold for money that comes and goes.

#include <algorithm>
#include <variant>

#include "back_office/accounting/posting_fold.h"
#include "back_office/counter/cash_movements.h"
#include "sales/event/agency_payment.h"

namespace chepiao::accounting {
namespace {

// Money that came from a test goes back as none.
account_role due_account(account_role paid_from) {
  return paid_from == account_role::test_money ? paid_from : account_role::refunds_due;
}

bool is_void(record const& decided) {
  return std::ranges::any_of(
      decided.events, [](event const& each) { return std::holds_alternative<sale_voided>(each); });
}

bool is_at_counter(account_role role) {
  return role == account_role::cash || role == account_role::card_terminal ||
         role == account_role::receivables;
}

}  // namespace

payment_captured const* posting_fold::capture_of(order_id order) const {
  for (auto const& each : record_->events) {
    auto const* const capture = std::get_if<payment_captured>(&each);
    if (capture != nullptr && capture->order == order) return capture;
  }
  return nullptr;
}

std::optional<payment_accounts::row> posting_fold::account_of_payment(payment_id id) {
  if (auto special = payments_.find(id)) return special;
  auto const terms = reported_.payment(id);
  if (!terms) return std::nullopt;
  auto const* const order = orders_.find(terms->order);
  return payment_accounts::row{
      is_agency_payment(terms->method, id) ? account_role::receivables : account_of(terms->method),
      terms->money, order != nullptr ? order->booking : terms->order};
}

// A test voucher makes any capture a test, even of a live provider. The provider's mode is then
// that of its last capture.
bool posting_fold::is_provider_test(payment_captured const& e) {
  if (!is_provider(e.method)) return false;
  auto const* const order = e.is_test ? orders_.find(e.order) : nullptr;
  if (order == nullptr || !order->is_test) payments_.set_test_mode(e.method, e.is_test);
  return payments_.is_in_test_mode(e.method);
}

void posting_fold::set_test(posted_order& order, bool is_test) {
  auto const paid = order.prepaid;
  books_.prepay(order, minor_units{} - paid);
  order.is_test = is_test;
  books_.prepay(order, paid);
}

// Its capture follows in the same record, and takes the whole amount as cash.
void posting_fold::on(payment_begun const& e) {
  if (e.method != payment_method::counter) return;
  if (is_agency_payment(e.method, e.payment)) {
    order_for(e.order, entry_kind::payment);
    books_.post_receivable(account_id{e.payment.high}, e.amount);
    books_.post(account_role::cash, minor_units{} - e.amount);
  } else if (!e.tender.is_cash()) {
    auto const& order = order_for(e.order, entry_kind::payment);
    payments_.put(e.payment, {account_role::card_terminal, e.money, order.booking});
    books_.post(account_role::card_terminal, e.amount);
    books_.post(account_role::cash, minor_units{} - e.amount);
  }
}

void posting_fold::on(payment_received const& e) {
  auto const* const capture = e.pays_for ? capture_of(*e.pays_for) : nullptr;
  auto const is_test = capture != nullptr && is_provider_test(*capture);
  if (!is_test && e.pays_for && e.excess == minor_units{}) return;
  auto const terms = reported_.payment(e.payment);
  auto payment = account_of_payment(e.payment);
  if (!terms || !payment) return;
  if (is_test) {
    payment->role = account_role::test_money;
    return payments_.put(e.payment, *payment);
  }
  auto const back = e.pays_for ? e.excess : terms->amount;
  books_.about(payment->booking, payment->money, entry_kind::payment);
  books_.post(payment->role, back);
  books_.post(account_role::refunds_due, minor_units{} - back);
}

void posting_fold::on(payment_captured const& e) {
  auto& order =
      order_for(e.order, e.is_opening ? entry_kind::opening_balance : entry_kind::payment);
  if (e.amount == minor_units{}) return;
  auto const source = e.is_opening          ? account_role::opening_balances
                      : is_provider_test(e) ? account_role::test_money
                                            : account_of(e.method);
  if (e.shown_method() == payment_method::sandbox) set_test(order, true);
  books_.post(source, e.amount);
  books_.prepay(order, e.amount);
  if (e.method != payment_method::sandbox) {
    order.funded_by.push_back(
        {e.method == payment_method::balance ? source : due_account(source), e.amount});
  }
}

void posting_fold::on(voucher_redeemed const& e) {
  auto& order = order_for(e.order, entry_kind::payment);
  if (is_test_voucher(e.voucher)) set_test(order, true);
  books_.post(account_of(e.voucher), e.amount);
  books_.prepay(order, e.amount);
  order.funded_by.push_back({account_of(e.voucher), e.amount});
}

// What no payment gets goes to the sandbox.
void posting_fold::pay_back(posted_order& order,
                            minor_units amount,
                            refund_route const& route,
                            voucher_id credit) {
  if (credit != voucher_id{}) return books_.post(account_of(credit), minor_units{} - amount);
  auto const send = [&](account_role to, minor_units part) {
    books_.post(to, minor_units{} - part);
    amount = amount - part;
  };
  if (route.empty()) {
    for (auto const& each : order.take_funding(amount)) send(each.refunded_to, each.left);
  }
  for (auto const& part : route) {
    if (part.method == payment_method::sandbox) continue;
    order.take_funding(part.amount);
    if (part.method == payment_method::voucher) {
      send(account_of(part.voucher), part.amount);
    } else if (part.method == payment_method::balance) {
      send(account_role::customer_balances, part.amount);
    } else {
      auto const special = payments_.find(part.payment);
      send(special ? due_account(special->role) : account_role::refunds_due, part.amount);
    }
  }
  books_.post(account_role::test_money, minor_units{} - amount);
}

void posting_fold::on(payout_settled const& e) {
  auto const payment = account_of_payment(e.payment);
  if (!payment || payment->role == account_role::test_money) return;
  books_.about(payment->booking, payment->money, entry_kind::payout);
  auto const sent = e.amount - e.covered;
  // Staff have recorded it, and no counter has paid it out.
  auto const is_by_hand =
      e.outside_provider || (e.staff != account_id{} && is_at_counter(payment->role) &&
                             !order_of_counter_payout(e.reference) && !is_void(*record_));
  if (is_by_hand) {
    books_.post(account_role::bank, minor_units{} - sent);
  } else if (payment->role == account_role::receivables) {
    books_.post_receivable(account_id{e.payment.high}, minor_units{} - sent);
  } else {
    books_.post(payment->role, minor_units{} - sent);
  }
  books_.post(account_role::chargebacks, reported_.reversals().lost);
  books_.post(account_role::refunds_due, sent - reported_.reversals().lost);
}

// A refund that failed is due again, and so is one that a reversal no longer covers.
void posting_fold::on(reversal_recorded const& e) {
  auto const payment = account_of_payment(e.payment);
  if (!payment || payment->role == account_role::test_money) return;
  books_.about(payment->booking, payment->money, entry_kind::chargeback);
  auto const returned =
      (e.reopens ? e.what.amount : minor_units{}) - reported_.reversals().withdrawn;
  books_.post(payment->role, returned);
  books_.post(account_role::chargebacks, reported_.reversals().lost);
  books_.post(account_role::refunds_due, minor_units{} - returned - reported_.reversals().lost);
}

// Once the sale's shift is closed, its count has put the cash right, and left a difference.
void posting_fold::on(tender_corrected const& e) {
  auto const* const order = orders_.find(e.order);
  auto const booking = order != nullptr ? order->booking : e.order;
  auto const cash = e.drawer == account_id{} ? account_role::cash_differences : account_role::cash;
  books_.about(booking, e.money, entry_kind::tender_correction);
  books_.post(e.to.is_cash() ? cash : account_role::card_terminal, e.amount);
  books_.post(e.from.empty() ? cash : account_role::card_terminal, minor_units{} - e.amount);
  for (auto const id : e.payments) {
    payments_.put(
        id, {e.to.is_cash() ? account_role::cash : account_role::card_terminal, e.money, booking});
  }
}

void posting_fold::on(balance_changed const& e) {
  books_.about({}, e.money, entry_kind::balance);
  books_.post(account_role::cash, e.amount);
  books_.post(account_role::customer_balances, minor_units{} - e.amount);
}

void posting_fold::on(voucher_adjusted const& e) {
  if (is_test_voucher(e.voucher)) return;
  books_.about({}, e.money, e.is_opening ? entry_kind::opening_balance : entry_kind::voucher);
  books_.post(e.is_opening ? account_role::opening_balances : account_role::goodwill, e.amount);
  books_.post(account_role::vouchers, minor_units{} - e.amount);
}

}  // namespace chepiao::accounting
