#include <algorithm>
#include <bit>
#include <utility>

#include "platform/base/check.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/booking/state/book.h"
#include "sales/booking/state/hashes.h"
#include "sales/booking/state/order_states.h"
#include "sales/event/money_source.h"

// What happens to orders, their tickets and their money.

namespace chepiao {

std::uint32_t book::account_slot(account_id id) {
  auto const slot = account_slots_.find(
      hash_of(id), [&](std::uint32_t candidate) { return accounts_[candidate].id == id; });
  if (slot != kNone) {
    return slot;
  }
  auto const fresh = accounts_.add({.id = id});
  account_slots_.insert(fresh, [this](std::uint32_t s) { return hash_of(accounts_[s].id); });
  return fresh;
}

std::uint8_t book::money_slot(currency money) {
  auto const at = std::ranges::find(currencies_, money);
  auto const slot = static_cast<std::size_t>(at - currencies_.begin());
  if (at == currencies_.end()) {
    currencies_.push_back(money);
  }
  CHECK(slot < 128);
  return static_cast<std::uint8_t>(slot);
}

void book::index_order(std::uint32_t slot) {
  order_slots_.insert(slot, [this](std::uint32_t s) { return hash_of(orders_[s].id); });
}

void book::occupy(ticket_row const& t) {
  count_products(t, 1);
  if (!takes_room(t.place) || t.borrows_place) {
    return;
  }
  auto& stock = departures_[t.departure].stock;
  CHECK(stock.has_value());
  auto const position = stock->class_position(t.place_class);
  CHECK(position.has_value());
  if (t.place == ticket_place::seat) {
    stock->take(*position, t.seat, {t.from, t.to});
  } else {
    stock->take_standing(*position, {t.from, t.to}, 1);
  }
}

// The seat, or the place to stand, is taken.
void book::take(ticket_row const& t) {
  auto& from = departures_[t.departure];
  occupy(t);
  ++from.live_tickets;
  ++live_tickets_;
}

void book::give_place(ticket_row const& t) {
  auto& to = departures_[t.departure];
  auto const position = to.stock->class_position(t.place_class);
  CHECK(position.has_value());
  if (t.place == ticket_place::seat) {
    to.stock->give(*position, t.seat, {t.from, t.to});
  } else {
    to.stock->give_standing(*position, {t.from, t.to}, 1);
  }
  waiting_.seat_came_back(to.id);
  if (!to.blocked_coaches.empty()) {
    note_free_seat(t);
  }
}

void book::give(std::uint32_t ticket) {
  auto const& t = tickets_[ticket];
  auto& to = departures_[t.departure];
  CHECK(to.live_tickets > 0);
  count_products(t, -1);
  // Without stock it is closed, and nobody will sit there.
  if (to.stock && takes_room(t.place) && !t.borrows_place) {
    give_place(t);
  }
  if (to.stock) {
    waiting_.traveller_freed(t.document);
  }
  documents_.erase(ticket, tickets_);
  --to.live_tickets;
  --live_tickets_;
}

// Nobody travels with the ticket: a student's journey is not used up.
void book::unsell(std::uint32_t ticket) {
  auto const& t = tickets_[ticket];
  count_pass(t, -1);
  if (counts_trips(t)) {
    conduct_.remove_student_day(t.document, departures_[t.departure].id.day + t.boards_after);
  }
  if (departures_[t.departure].route.run && is_not_run(ticket)) {
    history_of(ticket).cancelled = true;
  }
  give(ticket);
}

// Everything that happens to an order after it was made goes through here.
void book::move_on(order_row& o, order_status next) {
  CHECK(may_become(o.status, next));
  o.status = next;
}

// An unpaid order becomes something else.
void book::end_hold(std::uint32_t slot, order_status next) {
  auto& o = orders_[slot];
  CHECK(o.status == order_status::reserved || o.status == order_status::init);
  move_on(o, next);
  --accounts_[o.account].unpaid;
  unpaid_.settle([this](auto const& e) { return holds(e); });
  if (unpaid_.empty()) {
    unpaid_ = {};  // a drained deque would keep the memory of its peak
  }
}

void book::apply(ticket_checked_in const& e, instant) {
  auto const slot = existing(e.order);
  auto const& o = orders_[slot];
  CHECK(o.status == order_status::ticketed && e.ticket < o.tickets);
  CHECK(!refunded(slot).has(e.ticket));
  auto t = tickets_[o.first_ticket + e.ticket];
  CHECK(!t.checked_in && departures_[t.departure].id == e.departure);
  t.checked_in = true;
  tickets_.set(o.first_ticket + e.ticket, t);
}

void book::apply(check_in_undone const& e, instant) {
  auto const& o = orders_[existing(e.order)];
  CHECK(e.ticket < o.tickets);
  auto t = tickets_[o.first_ticket + e.ticket];
  CHECK(t.checked_in && departures_[t.departure].id == e.departure);
  t.checked_in = false;
  tickets_.set(o.first_ticket + e.ticket, t);
}

std::uint32_t book::add_order(
    order_id id, account_id account, currency money, instant at, instant pay_by) {
  CHECK(slot_of(id) == kNone);
  auto order = order_row{};
  order.id = id;
  order.set_times(at, pay_by);
  order.account = account_slot(account);
  order.money = money_slot(money) & 0x7FU;
  order.used = true;
  auto const slot = orders_.add(order);
  index_order(slot);
  unpaid_.add({pay_by, slot});
  auto& owner = accounts_[order.account];
  ++owner.orders;
  ++owner.unpaid;
  ++owner.open;
  return slot;
}

ticket_row book::row_of(held_ticket const& held) {
  auto row = ticket_row{};
  row.passenger = held.passenger;
  row.document = held.document;
  row.set(held.price, printed_.number_of(held.coach, held.label));
  row.set_terms(held.public_price, held.rules, held.marks);
  row.departure = slot_of(held.departure);
  CHECK(row.departure != kNone);
  row.offer = offers_.acquire(held.offer);
  row.from = held.from;
  row.to = held.to;
  row.seat = held.seat;
  row.place_class = held.place_class;
  row.type = held.type;
  row.leg = held.leg;
  row.place = held.place;
  CHECK(held.boards_after < 128);
  row.boards_after = held.boards_after & 0x7FU;
  return row;
}

void book::add_tickets(std::uint32_t order,
                       std::vector<held_ticket> const& tickets,
                       std::size_t borrowers) {
  CHECK(!tickets.empty() && tickets.size() <= kTicketsPerOrderMax);
  auto const first = tickets_.add(tickets.size());
  orders_[order].first_ticket = first;
  orders_[order].tickets = static_cast<std::uint8_t>(tickets.size());
  for (auto i = std::uint32_t{0}; i < tickets.size(); ++i) {
    auto row = row_of(tickets[i]);
    row.borrows_place = i < borrowers;
    tickets_.set(first + i, row);
    count_pass(row, 1);
    if (counts_trips(row)) {
      conduct_.add_student_day(row.document, tickets[i].departure.day + row.boards_after);
    }
    take(row);
    documents_.insert(first + i, tickets_);
    ++departures_[row.departure].tickets;
    add_order_to(row.departure, order);
  }
}

// Of a pending change: it gives back live tickets of its owner, and rebooks only gone ones.
bool book::fits(std::uint32_t slot, exchange_row const& change) const {
  auto const are_all = [&](ticket_set const& set, bool gone) {
    return std::ranges::all_of(set, [&](order_tickets const& part) {
      auto const old = slot_of(part.order);
      return old != kNone && orders_[old].account == orders_[slot].account && part.tickets.any() &&
             (part.tickets & ~ticket_mask::first(orders_[old].tickets)).empty() &&
             (gone || orders_[old].status == order_status::ticketed) &&
             (part.tickets & refunded(old)) == (gone ? part.tickets : ticket_mask{});
    });
  };
  return are_all(change.parts(), false) && are_all(change.rebooks, true);
}

void book::apply(order_reserved const& e, instant at) {
  auto const slot = add_order(e.order, e.account, e.money, at, e.expires_at);
  orders_[slot].status = order_status::reserved;
  if (e.admitted) {
    halls_.use(*e.admitted);
  }
  if (e.replaces) {
    auto const old = existing(e.replaces->order);
    auto change = exchange_row{.old_order = e.replaces->order,
                               .old_slot = old,
                               .tickets = mask_of(orders_[old], e.replaces->tickets),
                               .fee = e.replaces->fee + e.replaces->difference_fee,
                               .others = e.replaces->others,
                               .rebooks = e.replaces->rebooks};
    CHECK(fits(slot, change));
    change.credit = worth(change.parts());
    exchanges_.add(slot, std::move(change));
  }
  if (e.promo && e.replaces) {
    promos_.keep(slot, *e.promo);
  } else if (e.promo) {
    promos_.take(slot, e.account, *e.promo);
  }
  auto const keeps_places = e.replaces && e.replaces->keeps_places;
  if (keeps_places) {
    CHECK(e.replaces->tickets.size() <= e.tickets.size() && e.replaces->others.empty());
    supplements_[slot].keeps_places = true;
  }
  if (e.replaces && e.replaces->reclaimed != minor_units{}) {
    supplements_[slot].reclaimed = e.replaces->reclaimed;
  }
  if (e.replaces && e.replaces->uncollected != minor_units{}) {
    supplements_[slot].uncollected = e.replaces->uncollected;
  }
  if (e.replaces && e.replaces->is_split) {
    supplements_[slot].is_split = true;
    vacate_places(e.replaces->parts());
  }
  add_tickets(slot, e.tickets, keeps_places ? e.replaces->tickets.size() : 0);
}

void book::apply(order_waitlisted const& e, instant at) {
  auto const slot = add_order(e.order, e.account, e.money, at, e.pay_by);
  orders_[slot].status = order_status::init;
  waiting_.add(slot, {.passengers = e.passengers,
                      .wishes = e.wishes,
                      .ends_at = e.ends_at,
                      .deposit = e.deposit,
                      .added = e.added});
  ++accounts_[orders_[slot].account].waiting;
  if (e.promo) {
    promos_.take(slot, e.account, *e.promo);
  }
  if (e.admitted) {
    halls_.use(*e.admitted);
  }
}

// A change that came to nothing leaves the old tickets as they were.
void book::abandon_change(std::uint32_t slot, instant at) {
  auto const* const change = exchanges_.find(slot);
  if (change != nullptr && change->pending) {
    note_if_over(exchanges_.abandon(slot), at);
  }
}

// An order ends that nobody travels with; what was paid goes back.
void book::give_up(std::uint32_t slot, order_status next, refund_route const& route, instant at) {
  auto& o = orders_[slot];
  if (o.status == order_status::paid) {
    auto const* const row = waiting_.find(slot);
    CHECK(row != nullptr && row->queued);
    pay_back(slot, {ledger_account::customer_funds, row->deposit, route}, at);
    waiting_.dequeue(slot);
    move_on(o, next);
    --accounts_[o.account].waiting;
  } else {
    accounts_[o.account].waiting -= o.status == order_status::init ? 1 : 0;
    end_hold(slot, next);
    for (auto i = std::uint32_t{0}; i < o.tickets; ++i) {
      unsell(o.first_ticket + i);
    }
    abandon_change(slot, at);
    if (auto const redeemed = supplement(slot).vouchers.redeemed; redeemed > minor_units{}) {
      pay_back(slot, {ledger_account::customer_funds, redeemed, route}, at);
    }
  }
  if (exchanges_.find(slot) == nullptr) {
    promos_.give_back(slot, owner(o));
  }
  --accounts_[o.account].open;
  note_if_over(slot, at);
}

void book::apply(order_cancelled const& e, instant at) {
  auto const slot = existing(e.order);
  if (e.fifths > 0) {
    conduct_.add_cancelled(owner(orders_[slot]), e.counted_on, e.fifths);
  }
  give_up(slot, order_status::cancelled, e.refunded_to, at);
}

void book::apply(order_expired const& e, instant at) {
  auto const slot = existing(e.order);
  if (e.fifths > 0) {
    conduct_.add_cancelled(owner(orders_[slot]), e.counted_on, e.fifths);
  }
  give_up(slot, order_status::expired, e.refunded_to, at);
}

void book::apply(payment_captured const& e, instant) {
  auto const slot = existing(e.order);
  CHECK(e.amount == due(slot));
  auto const waits = orders_[slot].status == order_status::init;
  end_hold(slot, order_status::paid);
  auto& o = orders_[slot];
  o.method = e.method;
  o.is_provider_test = e.is_test;
  o.is_opening = e.is_opening;
  if (!waits && exchanges_.find(slot) == nullptr) {
    promos_.mark_paid(slot);
  }
  auto const source = e.is_opening ? ledger_account::opening_balances : source_of(e.method);
  ledger_.transfer(money(o), source, ledger_account::customer_funds, e.amount);
  if (waits) {
    waiting_.enqueue(slot);
  }
}

void book::apply(tickets_changed const& e, instant at) {
  auto const slot = existing(e.order);
  auto const* const found = exchanges_.find(slot);
  CHECK(found != nullptr && found->pending);
  auto const change = *found;
  auto const price = total(orders_[slot]);
  if (orders_[slot].status == order_status::reserved) {
    CHECK(change.due(price) == minor_units{});
    end_hold(slot, order_status::paid);
  }
  CHECK(orders_[slot].status == order_status::paid);
  CHECK(e.old_order == change.old_order && e.others == change.others);
  CHECK(e.credit == change.credit && e.returned == change.left_over(price));
  exchanges_.complete(slot);
  if (!e.retaken_code.empty()) {
    promos_.retake(e.retaken_code, owner(orders_[slot]));
    supplements_[existing(booking_id(*this, slot))].has_returned_code = false;
  }
  if (supplement(slot).keeps_places) {
    hand_over_places(slot, change);
  }
  for (auto const& part : change.parts()) {
    auto const old = existing(part.order);
    for (auto const index : ticket_indices(part.tickets)) {
      unsell(orders_[old].first_ticket + index);
    }
    auto const credit = worth(orders_[old], part.tickets);
    if (credit > minor_units{} && orders_[old].is_provider_test) {
      orders_[slot].is_provider_test = true;
    }
    till_.move(part.order, e.order, credit);
    note_gone(old, {.tickets = part.tickets, .amount = {}, .changed = true}, at);
  }
  auto const currency = money(orders_[slot]);
  ledger_.transfer(currency, ledger_account::revenue, ledger_account::customer_funds, e.credit);
  ledger_.transfer(currency, ledger_account::customer_funds, ledger_account::fees, change.fee);
  pay_back(slot, {ledger_account::customer_funds, e.returned, e.refunded_to}, at);
}

void book::apply(order_ticketed const& e, instant) {
  auto& o = orders_[existing(e.order)];
  CHECK(o.tickets > 0);
  move_on(o, order_status::ticketed);
  ledger_.transfer(money(o), ledger_account::customer_funds, ledger_account::revenue, total(o));
}

void book::apply(order_granted const& e, instant at) {
  auto const slot = existing(e.order);
  auto const* const row = waiting_.find(slot);
  CHECK(orders_[slot].status == order_status::paid && row != nullptr && row->queued);
  CHECK(e.tickets.size() == row->passengers.size());
  auto const deposit = row->deposit;
  waiting_.dequeue(slot);
  add_tickets(slot, e.tickets);
  auto& o = orders_[slot];
  move_on(o, order_status::ticketed);
  --accounts_[o.account].waiting;
  CHECK(total(o) + e.returned == deposit);
  promos_.grant(slot, owner(o), e.discount);
  ledger_.transfer(money(o), ledger_account::customer_funds, ledger_account::revenue, total(o));
  pay_back(slot, {ledger_account::customer_funds, e.returned, e.refunded_to}, at);
}

void book::apply(waitlist_served const& e, instant) {
  waiting_.served(e.departure);
}

void book::apply(order_widened const& e, instant) {
  waiting_.widen(existing(e.order), e.known, e.wishes);
}

ticket_mask book::mask_of(order_row const& o, std::vector<std::uint8_t> const& tickets) {
  auto mask = ticket_mask{};
  for (auto const index : tickets) {
    CHECK(index < o.tickets && !mask.has(index));
    mask.add(index);
  }
  return mask;
}

minor_units book::worth(order_row const& o, ticket_mask tickets) const {
  auto sum = minor_units{};
  for (auto i = std::size_t{0}; i < o.tickets; ++i) {
    if (tickets.has(i)) sum += ticket(o, i).price();
  }
  return sum;
}

minor_units book::worth(ticket_set const& tickets) const {
  auto sum = minor_units{};
  for (auto const& part : tickets) {
    sum += worth(order(part.order), part.tickets);
  }
  return sum;
}

void book::apply(tickets_refunded const& e, instant at) {
  auto const back = repayment{ledger_account::revenue, e.amount, e.refunded_to, e.voucher};
  if (recalled_) return refund_recalled(back, e.fee, ticket_mask(e.tickets), at);
  auto const slot = existing(e.order);
  auto const& o = orders_[slot];
  CHECK(o.status == order_status::ticketed);
  auto const mask = mask_of(o, e.tickets);
  CHECK(mask.any() && (mask & refunded(slot)).empty());
  CHECK(e.amount + e.fee == worth(o, mask));
  for (auto const index : e.tickets) {
    unsell(o.first_ticket + index);
  }
  pay_back(slot, back, at);
  if (!e.returned_code.empty()) {
    promos_.release(e.returned_code, owner(o));
    supplements_[existing(booking_id(*this, slot))].has_returned_code = true;
  }
  if (e.reclaimed > minor_units{}) {
    supplements_[slot].reclaimed += e.reclaimed;
  }
  if (e.uncollected != minor_units{}) {
    supplements_[slot].uncollected += e.uncollected;
  }
  ledger_.transfer(money(o), ledger_account::revenue, ledger_account::fees, e.fee);
  note_gone(slot, {.tickets = mask, .amount = e.amount}, at);
}

// Tickets of the order are gone; perhaps they were the last.
void book::note_gone(std::uint32_t slot, refund_row gone, instant at) {
  auto& o = orders_[slot];
  auto& all = refunds_[slot];
  all.push_back(gone);
  o.has_refunds = true;
  if (refunded(slot).count() == o.tickets) {
    move_on(o, std::ranges::any_of(all, &refund_row::changed) ? order_status::changed
                                                              : order_status::refunded);
    --accounts_[o.account].open;
  }
  note_if_over(slot, at);
}

}  // namespace chepiao
