#include <utility>

#include "platform/base/check.h"
#include "sales/booking/state/book.h"

// The fold of products: what tickets use of them, cards, and vouchers.

namespace chepiao {

order_supplement book::supplement(std::uint32_t slot) const {
  auto const found = supplements_.find(slot);
  return found == supplements_.end() ? order_supplement{} : found->second;
}

// Products without a capacity are counted too, because a later catalog may give them one.
void book::count_products(ticket_row const& t, int step) {
  auto& stock = departures_[t.departure].stock;
  if (t.offer == 0 || !stock || t.place == ticket_place::none) {
    return;
  }
  auto const& sold = *offer(t);
  if (!sold.product.code.empty() && !sold.is_outside_contingent) {
    stock->count_use(sold.product.code, free_counts::kContingent, step);
  }
  for (auto const& extra : sold.extras) {
    stock->count_use(extra.name.code, {t.from, t.to}, step);
  }
  if (step < 0 && !sold.extras.empty()) {
    waiting_.extra_came_back(departures_[t.departure].id);
  }
}

void book::count_pass(ticket_row const& t, int step) {
  if (t.offer == 0) {
    return;
  }
  if (auto const& use = offer(t)->pass) {
    cards_.count_use(slot_of(use->pass), *use, step);
  }
}

// The stock stays as it is: the old tickets become the borrowers, and are about to go.
void book::hand_over_places(std::uint32_t slot, exchange_row const& change) {
  auto fresh_slot = orders_[slot].first_ticket;
  for (auto const index : ticket_indices(change.tickets)) {
    auto const old_slot = order(change.old_order).first_ticket + index;
    auto old = tickets_[old_slot];
    auto fresh = tickets_[fresh_slot];
    CHECK(fresh.borrows_place && !old.borrows_place && fresh.departure == old.departure);
    CHECK(fresh.place == old.place && fresh.seat == old.seat && fresh.from == old.from &&
          fresh.to == old.to && fresh.place_class == old.place_class);
    std::swap(old.borrows_place, fresh.borrows_place);
    tickets_.set(old_slot, old);
    tickets_.set(fresh_slot++, fresh);
  }
}

void book::apply(discount_returned const& e, instant at) {
  auto const slot = existing(e.order);
  CHECK(e.amount <= supplement(slot).reclaimed);
  pay_back(slot, {ledger_account::fees, e.amount, e.refunded_to, e.voucher}, at);
  auto& row = supplements_[slot];
  row.reclaimed = row.reclaimed - e.amount;
  row.returned += e.amount;
}

void book::apply(card_ordered const& e, instant at) {
  CHECK(e.card.price > minor_units{});
  auto const slot = add_order(e.order, e.account, e.money, at, e.expires_at);
  orders_[slot].status = order_status::reserved;
  cards_.add(slot, e.account, e.card);
}

void book::apply(card_issued const& e, instant) {
  auto const slot = existing(e.order);
  auto& o = orders_[slot];
  cards_.open(slot);
  move_on(o, order_status::ticketed);
  auto const is_gift_card = cards_.find(slot)->terms.kind == product_kind::gift_card;
  CHECK(is_gift_card == (e.voucher != voucher_id{}));
  ledger_.transfer(money(o), ledger_account::customer_funds,
                   is_gift_card ? ledger_account::vouchers : ledger_account::revenue, total(o));
  if (is_gift_card) {
    till_.change_voucher(e.voucher, money(o), total(o));
    supplements_[slot].vouchers.voucher = e.voucher;
  }
}

void book::apply(card_refunded const& e, instant at) {
  auto const of_pass = repayment{ledger_account::revenue, e.amount, e.refunded_to, e.voucher};
  if (recalled_) {
    refund_recalled(of_pass, e.fee, {}, at);
    return;
  }
  auto const slot = existing(e.order);
  auto& o = orders_[slot];
  cards_.close(slot);
  CHECK(e.amount + e.fee <= total(o));
  if (cards_.find(slot)->terms.kind == product_kind::gift_card) {
    CHECK(e.amount == total(o) && e.voucher == voucher_id{});
    till_.change_voucher(supplement(slot).vouchers.voucher, money(o), minor_units{} - e.amount);
    pay_back(slot, {ledger_account::vouchers, e.amount, e.refunded_to}, at);
  } else {
    pay_back(slot, of_pass, at);
    ledger_.transfer(money(o), ledger_account::revenue, ledger_account::fees, e.fee);
  }
  supplements_[slot].returned = e.amount;
  move_on(o, order_status::refunded);
  --accounts_[o.account].open;
  note_if_over(slot, at);
}

void book::apply(card_closed const& e, instant at) {
  auto const slot = existing(e.order);
  cards_.close(slot);
  note_if_over(slot, at);
}

void book::apply(voucher_redeemed const& e, instant at) {
  auto const slot = existing(e.order);
  auto const& o = orders_[slot];
  CHECK(o.status == order_status::reserved || o.status == order_status::init);
  CHECK(e.money == money(o) && e.amount <= due(slot));
  till_.apply(e, at);
  ledger_.transfer(e.money, ledger_account::vouchers, ledger_account::customer_funds, e.amount);
  auto& row = supplements_[slot];
  row.vouchers.redeemed += e.amount;
  ++row.redemptions;
  row.has_test_voucher = row.has_test_voucher || is_test_voucher(e.voucher);
}

void book::apply(voucher_adjusted const& e, instant at) {
  till_.apply(e, at);
  if (e.amount > minor_units{}) {
    auto const source = e.is_opening ? ledger_account::opening_balances : ledger_account::goodwill;
    ledger_.transfer(e.money, source, ledger_account::vouchers, e.amount);
  } else {
    ledger_.transfer(e.money, ledger_account::vouchers, ledger_account::goodwill,
                     minor_units{} - e.amount);
  }
}

}  // namespace chepiao
