#include <algorithm>
#include <utility>
#include <vector>

#include "platform/base/check.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/booking/state/book.h"

// The fold of money that goes back to buyers.

namespace chepiao {

void book::pay_back(std::uint32_t slot, repayment const& back, instant at) {
  auto const& o = orders_[slot];
  if (back.credit != voucher_id{}) {
    auto& vouchers = supplements_[slot].vouchers;
    vouchers.credited += back.amount;
    vouchers.voucher = back.credit;
  } else if (back.route.empty()) {
    auto const route = till_.take_last(o.id, back.amount);
    send_back(owner(o), money(o), {.from = back.from, .amount = back.amount, .route = route}, at);
    return;
  } else {
    // A change that ends unpaid is no longer among its booking's orders.
    auto orders = std::vector{o.id};
    for (auto const each : booking_slots(*this, slot)) {
      orders.push_back(orders_[each].id);
    }
    for (auto const& part : back.route) {
      if (part.method != payment_method::sandbox) till_.take(orders, part);
    }
  }
  send_back(owner(o), money(o), back, at);
}

void book::send_back(account_id account, currency unit, repayment const& back, instant at) {
  if (back.credit != voucher_id{}) {
    till_.change_voucher(back.credit, unit, back.amount);
    ledger_.transfer(unit, back.from, ledger_account::vouchers, back.amount);
    return;
  }
  auto rest = back.amount;
  for (auto const& part : back.route) {
    if (part.method == payment_method::sandbox) continue;
    rest = rest - part.amount;
    if (part.method == payment_method::balance) {
      till_.change_balance(account, unit, part.amount);
      ledger_.transfer(unit, back.from, ledger_account::balances, part.amount);
    } else if (part.method == payment_method::voucher) {
      till_.change_voucher(part.voucher, unit, part.amount);
      ledger_.transfer(unit, back.from, ledger_account::vouchers, part.amount);
    } else {
      till_.owe(part.payment, part.amount, at);
      ledger_.transfer(unit, back.from, ledger_account::payouts, part.amount);
    }
  }
  ledger_.transfer(unit, back.from, ledger_account::sandbox, rest);
}

void book::apply(order_recalled const& e, instant at) {
  CHECK(!recalled_ && slot_of(e.order) == kNone);
  till_.apply(e, at);
  recalled_ = e;
}

void book::refund_recalled(repayment const& back,
                           minor_units fee,
                           ticket_mask tickets,
                           instant at) {
  auto const past = std::exchange(recalled_, std::nullopt).value();
  send_back(past.account, past.money, back, at);
  ledger_.transfer(past.money, ledger_account::revenue, ledger_account::fees, fee);
  for (auto const index : ticket_indices(tickets)) {
    if (auto const& use = past.tickets.at(index).offer->pass) {
      cards_.count_use(slot_of(use->pass), *use, -1);
    }
  }
}

}  // namespace chepiao
