#include "sales/verify/order_check.h"

#include <algorithm>
#include <bit>
#include <string>
#include <utility>
#include <variant>

#include "sales/verify/retention.h"

namespace chepiao {
namespace {

constexpr auto kTicketsMax = std::size_t{252};

ticket_id ticket_of(order_id order, std::size_t index) {
  return {.order = order, .index = static_cast<std::uint8_t>(index)};
}

std::string amounts(std::int64_t a, char const* word, std::int64_t b) {
  return std::to_string(a) + " " + word + " " + std::to_string(b);
}

bool is_well_formed(exchange const& change) {
  auto const gives_back = !change.tickets.empty();
  return (gives_back || (change.others.empty() && !change.rebooks.empty())) &&
         ticket_indices(ticket_mask(change.tickets)) == change.tickets && count(change.fee) >= 0 &&
         count(change.difference_fee) >= 0;
}

}  // namespace

order_check::order* order_check::find(order_id id, findings& out) {
  auto* const found = orders_.find(id);
  if (found == nullptr) {
    out.add("order_unknown", to_text(id));
    return nullptr;
  }
  if (found->settled) {
    out.add("settled_order_changed", to_text(id));
    return nullptr;
  }
  return found;
}

account_id order_check::account_of(order_id id) {
  auto const* const found = orders_.find(id);
  return found != nullptr ? found->account : account_id{};
}

void order_check::record_begins(record const& r, findings& out) const {
  auto const check_new = [&](order_id id) {
    // reserved() and waitlisted() report an id that is still in the table.
    out.demand(!forgotten_ids_.is_reused(id, r) || orders_.number_of(id), "order_made_twice", id);
  };
  for (auto const& e : r.events) {
    if (auto const* const hold = std::get_if<order_reserved>(&e)) {
      check_new(hold->order);
    } else if (auto const* const waiting = std::get_if<order_waitlisted>(&e)) {
      check_new(waiting->order);
    } else if (auto const* const card = std::get_if<card_ordered>(&e)) {
      check_new(card->order);
    }
  }
}

void order_check::reserved(order_reserved const& e, instant at, seat_check& seats, findings& out) {
  auto const name = e.order;
  out.demand(!e.tickets.empty() && e.tickets.size() <= kTicketsMax, "order_without_tickets", name);
  out.demand(e.expires_at > at, "hold_without_time", name);
  auto fresh = order{.status = order_status::reserved,
                     .expires_at = e.expires_at,
                     .id_has_time = forgotten_order_ids::begins_with_time(e.order, at),
                     .account = e.account,
                     .tickets = e.tickets,
                     .replaces = {},
                     .waits_for = {},
                     .changing_to = {}};
  for (auto const& t : e.tickets) {
    check_price(t, name, out);
    fresh.price += count(t.price);
  }
  begin_change(e, fresh, at, seats, out);
  use_passes(e, out);
  auto const borrows = fresh.borrows_places();
  auto const number = orders_.add(e.order, std::move(fresh));
  if (!number) {
    out.add("order_made_twice", to_text(name));
    return;
  }
  auto const split =
      e.replaces && e.replaces->is_split ? vacate(*e.replaces, seats, out) : std::nullopt;
  for (auto i = std::size_t{0}; i < e.tickets.size(); ++i) {
    if (e.tickets[i].departure == split) {
      seats.reseat(e.tickets[i], ticket_of(e.order, i), out);
    } else if (!borrows) {
      seats.take(e.tickets[i], ticket_of(e.order, i), out);
    }
    index_order(e.tickets[i].departure, *number);
  }
  if (borrows) {
    check_borrowed_places(e.order, out);
  }
}

std::optional<departure_id> order_check::vacate(exchange const& split,
                                                seat_check& seats,
                                                findings& out) {
  auto departure = std::optional<departure_id>{};
  for (auto const id : ticket_ids_in(split.parts())) {
    if (auto* const old = orders_.find(id.order); old != nullptr && is_live(*old, id.index)) {
      auto& t = old->tickets[id.index];
      seats.give(t, id, out);
      t.place = ticket_place::vacated;
      seats.reseat(t, id, out);
      departure = t.departure;
    }
  }
  return departure;
}

// The tickets to be changed are the same buyer's, are there, and nothing else is about to happen to
// them.
void order_check::begin_change(
    order_reserved const& e, order& fresh, instant at, seat_check const& seats, findings& out) {
  if (!e.replaces) {
    return;
  }
  auto const name = to_text(e.order);
  auto const& change = *e.replaces;
  auto named = ticket_set{{.order = change.order}};
  named.insert(named.end(), change.others.begin(), change.others.end());
  named.insert(named.end(), change.rebooks.begin(), change.rebooks.end());
  auto is_own = true;
  for (auto const& part : named) {
    auto const* const old = find(part.order, out);
    if (old == nullptr) {
      return;
    }
    is_own = is_own && old->account == e.account;
  }
  out.demand(is_own, "changed_by_another", name);
  out.demand(is_well_formed(change), "change_malformed", name);
  auto is_free = true;
  for (auto const& part : change.parts()) {
    auto& old = *orders_.find(part.order);
    auto const tickets = ticket_indices(part.tickets);
    out.demand(old.status == order_status::ticketed, "illegal_transition", name);
    out.demand(old.changing_to == order_id{}, "changed_twice_at_once", name);
    for (auto const index : tickets) {
      auto const there = index < old.tickets.size() && !old.refunded.has(index);
      out.demand(there, "ticket_unknown", name);
    }
    is_free = is_free && are_fee_free(old, tickets, at, seats);
    old.changing_to = e.order;
  }
  out.demand(!is_free || change.fee + change.difference_fee == minor_units{},
             "fee_on_a_free_ticket", name);
  fresh.replaces = change;
}

void order_check::end_change(order& o) {
  if (o.replaces) {
    for (auto const& part : o.replaces->parts()) {
      // It may have been settled too early, and forgotten since.
      if (auto* const old = orders_.find(part.order)) {
        old->changing_to = {};
      }
    }
    o.replaces.reset();
  }
}

std::int64_t order_check::worth(ticket_set const& tickets) {
  auto sum = std::int64_t{0};
  for (auto const& id : ticket_ids_in(tickets)) {
    auto const* const old = orders_.find(id.order);
    if (old != nullptr && id.index < old->tickets.size()) {
      sum += count(old->tickets[id.index].price);
    }
  }
  return sum;
}

std::int64_t order_check::exchange_part(
    tickets_changed const& e, order& fresh, order_tickets part, seat_check& seats, findings& out) {
  auto* const old = find(part.order, out);
  if (old == nullptr) {
    return 0;
  }
  auto const tickets = ticket_indices(part.tickets);
  out.demand(e.cause == refund_cause::disruption || !is_used(*old, tickets),
             "changed_after_check_in", e.order);
  auto const credit = lose(*old, part.order, tickets, seats, out);
  old->changed |= part.tickets;
  old->given_back += credit;
  for (auto const& moved : take_funding(old->funding, credit)) {
    add_funding(fresh.funding, moved);
  }
  note_gone(*old);
  return credit;
}

void order_check::rebook(order_tickets part, findings& out) {
  if (auto* const old = find(part.order, out)) {
    auto const paid_back = old->refunded & ~old->changed;
    out.demand((part.tickets & ~paid_back).empty(), "rebooked_without_refund", part.order);
    out.demand((part.tickets & old->rebooked).empty(), "ticket_rebooked_twice", part.order);
    old->rebooked |= part.tickets;
  }
}

// An order ends that nobody travels with; what was paid goes back.
void order_check::give_up(
    order& o, auto const& e, order_status next, seat_check& seats, findings& out) {
  auto const id = e.order;
  auto const waits = o.waits_for.has_value();
  auto const legal = o.status == order_status::reserved ||
                     (waits && (o.status == order_status::init || o.status == order_status::paid));
  if (!legal) {
    auto const paid = o.status == order_status::paid || o.status == order_status::ticketed;
    out.add(paid ? "paid_order_ended" : "illegal_transition", to_text(id));
    return;
  }
  o.given_back += o.paid;  // a deposit, or what vouchers paid
  pay_back(o, o.paid, e.refunded_to, out);
  auto const borrowed = o.borrows_places();
  o.status = next;
  o.waits_for.reset();
  end_change(o);
  for (auto i = std::size_t{0}; i < o.tickets.size(); ++i) {
    count_ride(o.tickets[i], -1);
    if (!borrowed) {
      seats.give(o.tickets[i], ticket_of(id, i), out);
    }
  }
}

bool order_check::is_unpaid(order const& o) {
  return o.status == order_status::reserved || (o.waits_for && o.status == order_status::init);
}

std::int64_t order_check::amount_due(order const& o) {
  auto due = o.price - (is_unpaid(o) ? o.paid : 0);
  if (o.replaces) {
    due += count(o.replaces->fee) + count(o.replaces->difference_fee) - worth(o.replaces->parts());
  }
  return due;
}

void order_check::cancelled(order_cancelled const& e, seat_check& seats, findings& out) {
  if (auto* const o = find(e.order, out)) {
    give_up(*o, e, order_status::cancelled, seats, out);
  }
}

void order_check::expired(order_expired const& e, instant at, seat_check& seats, findings& out) {
  if (auto* const o = find(e.order, out)) {
    auto const queued = o->waits_for && o->status == order_status::paid;
    auto const deadline = queued ? o->waits_for->ends_at : o->expires_at;
    out.demand(at >= deadline, "expired_before_its_deadline", to_text(e.order));
    give_up(*o, e, order_status::expired, seats, out);
  }
}

void order_check::captured(payment_captured const& e, instant at, findings& out) {
  auto* const o = find(e.order, out);
  if (o == nullptr) {
    return;
  }
  auto const name = e.order;
  auto const waits = o->waits_for && o->status == order_status::init;
  out.demand(is_unpaid(*o), "illegal_transition", name);
  out.demand(at < o->expires_at, "paid_after_its_deadline", name);
  auto const due = amount_due(*o);
  out.demand(count(e.amount) == due, "captured_another_amount",
             [&] { return to_text(name) + ": " + amounts(count(e.amount), "for", due); });
  auto const is_test_money = [](funding_part const& part) { return is_test_voucher(part.voucher); };
  out.demand(e.is_test || std::ranges::none_of(o->funding, is_test_money), "test_money_became_real",
             name);
  if (e.method != payment_method::sandbox) {
    add_funding(o->funding, {.left = count(e.amount)});
  }
  o->status = order_status::paid;
  o->paid += count(e.amount);
  captured_ += count(e.amount);
  if (!waits) {
    paid_in_record_.push_back(e.order);
  }
}

void order_check::ticketed(order_ticketed const& e, findings& out) {
  if (auto* const o = find(e.order, out)) {
    out.demand(o->status == order_status::paid && !o->waits_for && !o->card, "illegal_transition",
               e.order);
    out.demand(!o->replaces, "ticketed_before_its_change", e.order);
    o->status = order_status::ticketed;
  }
}

void order_check::changed(tickets_changed const& e, seat_check& seats, findings& out) {
  auto* const o = find(e.order, out);
  if (o == nullptr) {
    return;
  }
  auto const name = to_text(e.order);
  out.demand(o->status == order_status::paid || o->status == order_status::reserved,
             "illegal_transition", name);
  if (!o->replaces) {
    out.add("change_of_nothing", name);
    return;
  }
  auto const change = *o->replaces;
  out.demand(e.old_order == change.order && e.others == change.others, "change_of_another_order",
             name);
  auto credit = std::int64_t{0};
  for (auto const& part : change.parts()) {
    credit += exchange_part(e, *o, part, seats, out);
  }
  for (auto i = std::size_t{0}; change.keeps_places && i < o->tickets.size(); ++i) {
    seats.reseat(o->tickets[i], ticket_of(e.order, i), out);
  }
  for (auto const& part : change.rebooks) {
    rebook(part, out);
  }
  auto const fees = count(change.fee) + count(change.difference_fee);
  out.demand(e.cause != refund_cause::disruption || fees == 0, "fee_without_cause", name);
  out.demand(count(e.credit) == credit, "change_of_another_amount",
             name + ": " + amounts(count(e.credit), "for", credit));
  out.demand(count(e.returned) >= 0 && o->paid + credit == o->price + fees + count(e.returned),
             "change_does_not_add_up", name);
  pay_back(*o, count(e.returned), e.refunded_to, out);
  o->paid += credit - fees - count(e.returned);
  o->fees += fees - count(change.reclaimed);
  o->status = order_status::paid;
  end_change(*o);
  paid_in_record_.push_back(e.order);
}

void order_check::waitlisted(order_waitlisted const& e, instant at, findings& out) {
  auto const name = to_text(e.order);
  out.demand(!e.passengers.empty() && !e.wishes.empty(), "waits_for_nothing", name);
  out.demand(e.pay_by > at, "hold_without_time", name);
  auto dearest = std::int64_t{0};
  for (auto const& wish : e.wishes) {
    auto sum = std::int64_t{0};
    for (auto const price : wish.prices) {
      out.demand(count(price) >= 0, "price_negative", name);
      sum += count(price);
    }
    out.demand(wish.prices.size() == e.passengers.size(), "wish_malformed", name);
    dearest = std::max(dearest, sum);
  }
  out.demand(count(e.deposit) == dearest, "deposit_of_another_amount", name);
  auto fresh = order{.status = order_status::init,
                     .expires_at = e.pay_by,
                     .price = count(e.deposit),
                     .id_has_time = forgotten_order_ids::begins_with_time(e.order, at),
                     .account = e.account,
                     .tickets = {},
                     .replaces = {},
                     .waits_for = e,
                     .changing_to = {}};
  out.demand(orders_.add(e.order, std::move(fresh)).has_value(), "order_made_twice", name);
  for (auto const& wish : e.wishes) {
    index_order(wish.departure, *orders_.number_of(e.order));
  }
}

void order_check::widened(order_widened const& e, findings& out) {
  auto* const o = find(e.order, out);
  if (o == nullptr) {
    return;
  }
  auto const name = to_text(e.order);
  if (!o->waits_for || o->status != order_status::paid || !o->waits_for->added) {
    out.add("widened_without_waiting", name);
    return;
  }
  for (auto const& wish : e.wishes) {
    auto sum = std::int64_t{0};
    for (auto const price : wish.prices) {
      out.demand(count(price) >= 0, "price_negative", name);
      sum += count(price);
    }
    out.demand(wish.prices.size() == o->waits_for->passengers.size(), "wish_malformed", name);
    out.demand(sum <= count(o->waits_for->deposit), "wish_beyond_the_deposit", name);
    o->waits_for->wishes.push_back(wish);
    index_order(wish.departure, *orders_.number_of(e.order));
  }
}

void order_check::granted(order_granted const& e, instant at, seat_check& seats, findings& out) {
  auto* const o = find(e.order, out);
  if (o == nullptr) {
    return;
  }
  auto const name = to_text(e.order);
  if (!o->waits_for || o->status != order_status::paid) {
    out.add("granted_without_waiting", name);
    return;
  }
  auto const asked = *std::exchange(o->waits_for, {});
  auto price = std::int64_t{0};
  for (auto const& t : e.tickets) {
    check_price(t, e.order, out);
    price += count(t.price);
  }
  auto const meets = [&](waiting_wish const& wish) {
    return at < wish.closes_at && std::ranges::all_of(
                                      e.tickets,
                                      [&](held_ticket const& t) {
                                        return t.departure == wish.departure &&
                                               t.place_class == wish.place_class &&
                                               t.from == wish.from && t.to == wish.to &&
                                               (wish.standing || t.place != ticket_place::standing);
                                      });
  };
  out.demand(
      e.tickets.size() == asked.passengers.size() && std::ranges::any_of(asked.wishes, meets),
      "granted_what_nobody_asked_for", name);
  use_passes({.order = e.order, .money = {}, .tickets = e.tickets}, out);
  // A wish's discount is that on its dearest berths.
  auto const has_discount = [&](waiting_wish const& wish) {
    return wish.discount == e.discount || (!wish.berths.empty() && e.discount < wish.discount);
  };
  out.demand(std::ranges::any_of(asked.wishes, has_discount), "discount_of_another_amount", name);
  out.demand(count(e.returned) >= 0 && price + count(e.returned) == o->paid,
             "granted_for_another_amount", name);
  pay_back(*o, count(e.returned), e.refunded_to, out);
  o->paid = price;
  o->price = price;
  o->tickets = e.tickets;
  o->status = order_status::ticketed;
  for (auto i = std::size_t{0}; i < e.tickets.size(); ++i) {
    seats.take(e.tickets[i], ticket_of(e.order, i), out);
  }
}

void order_check::restocked(departure_restocked const& e, seat_check& seats, findings& out) {
  auto moved = std::vector<std::pair<held_ticket*, ticket_id>>{};
  auto orders = std::set<order_id>{};
  for (auto const& to : e.places) {
    auto* const o = find(to.order, out);
    if (o == nullptr) {
      continue;
    }
    if (!is_live(*o, to.ticket) || o->tickets[to.ticket].departure != e.departure) {
      out.add("place_of_no_ticket", to_text(to.order));
      continue;
    }
    auto& t = o->tickets[to.ticket];
    auto const is_over = to.place == ticket_place::vacated && t.to <= e.at;
    out.demand(to.place == t.place || to.place == ticket_place::none || is_over,
               "another_kind_of_place", to_text(to.order));
    if (!o->borrows_places()) {
      seats.give(t, ticket_of(to.order, to.ticket), out);
      moved.emplace_back(&t, ticket_of(to.order, to.ticket));
    }
    t.place = to.place;
    t.seat = to.seat;
    t.coach = to.coach;
    t.label = to.label;
    orders.insert(to.order);
  }
  check_borrowers_of(orders, out);
  seats.restock(e, out);
  for (auto const& [ticket, id] : moved) {
    seats.reseat(*ticket, id, out);
  }
}

std::int64_t order_check::lose(order& o,
                               order_id id,
                               std::vector<std::uint8_t> const& tickets,
                               seat_check& seats,
                               findings& out) {
  auto const name = to_text(id);
  out.demand(o.status == order_status::ticketed, "illegal_transition", name);
  out.demand(std::ranges::is_sorted(tickets, std::ranges::less_equal{}) && !tickets.empty(),
             "refund_malformed", name);
  auto price = std::int64_t{0};
  for (auto const index : tickets) {
    auto const known = index < o.tickets.size();
    auto const bit = known ? ticket_bit(index) : ticket_mask{};
    out.demand(known, "ticket_unknown", name);
    out.demand((o.refunded & bit).empty(), "ticket_refunded_twice", name);
    if (known && (o.refunded & bit).empty()) {
      o.refunded |= bit;
      price += count(o.tickets[index].price);
      count_ride(o.tickets[index], -1);
      seats.give(o.tickets[index], ticket_of(id, index), out);
      seats.forget_kept(ticket_of(id, index));
    }
  }
  return price;
}

void order_check::note_gone(order& o) {
  if (!o.tickets.empty() && std::cmp_equal(o.refunded.count(), o.tickets.size())) {
    o.status = o.changed.any() ? order_status::changed : order_status::refunded;
  }
}

// Is one of the tickets given in exchange for those of an order that is not paid yet?
bool order_check::about_to_change(order const& o,
                                  order_id id,
                                  std::vector<std::uint8_t> const& tickets) {
  auto const* const next = orders_.find(o.changing_to);
  return next != nullptr && next->replaces &&
         (mask_in(next->replaces->parts(), id) & ticket_mask(tickets)).any();
}

bool order_check::is_used(order const& o, std::vector<std::uint8_t> const& tickets) {
  // A disruption can give a right that outlasts a check-in.
  return (o.checked_in & ~o.outlasts_check_in & ticket_mask(tickets)).any();
}

void order_check::refunded(tickets_refunded const& e,
                           instant at,
                           seat_check& seats,
                           findings& out) {
  auto* const o = find(e.order, out);
  if (o == nullptr) {
    return;
  }
  auto const name = to_text(e.order);
  out.demand(!about_to_change(*o, e.order, e.tickets), "refunded_while_changing", name);
  out.demand(e.cause != refund_cause::asked || !is_used(*o, e.tickets), "refunded_after_check_in",
             name);
  auto const price = lose(*o, e.order, e.tickets, seats, out);
  auto const back = count(e.amount) + count(e.fee);
  out.demand(count(e.amount) >= 0 && count(e.fee) >= 0 && back == price, "refund_of_another_amount",
             name + ": " + amounts(back, "for", price));
  auto const has_fee = e.fee != minor_units{} && !(e.is_partial && e.cause == refund_cause::waived);
  out.demand(e.cause == refund_cause::asked || !has_fee, "fee_without_cause", name);
  out.demand(!are_fee_free(*o, e.tickets, at, seats) || !has_fee, "fee_on_a_free_ticket", name);
  o->given_back += back;
  o->fees += count(e.fee) - count(e.reclaimed);
  out.demand(
      count(e.reclaimed) >= 0 && count(e.reclaimed) <= std::max(count(e.fee), std::int64_t{0}),
      "reclaimed_more_than_the_fee", name);
  pay_back(*o, count(e.amount), e.refunded_to, out, e.voucher);
  out.demand(o->given_back <= o->paid, "refunds_exceed_captures",
             name + ": " + amounts(o->given_back, "of", o->paid));
  note_gone(*o);
}

void order_check::checked_in(ticket_checked_in const& e, instant at, findings& out) {
  auto* const o = find(e.order, out);
  if (o == nullptr) {
    return;
  }
  auto const name = to_text(e.order);
  auto const good = o->status == order_status::ticketed && e.ticket < o->tickets.size() &&
                    !o->refunded.has(e.ticket) &&
                    o->tickets[e.ticket].departure == e.departure;
  out.demand(good, "checked_in_without_ticket", name);
  out.demand(e.seen_at <= at, "checked_in_in_the_future", name);
  if (good) {
    auto const bit = ticket_bit(e.ticket);
    out.demand((o->checked_in & bit).empty(), "checked_in_twice", name);
    o->checked_in |= bit;
  }
}

void order_check::undone(check_in_undone const& e, findings& out) {
  if (auto* const o = find(e.order, out)) {
    auto const bit = e.ticket < o->tickets.size() ? ticket_bit(e.ticket) : ticket_mask{};
    out.demand((o->checked_in & bit).any(), "undone_without_check_in", e.order);
    o->checked_in &= ~bit;
  }
}

bool order_check::is_over(order const& o, seat_check const& seats) {
  switch (o.status) {
    case order_status::cancelled:
    case order_status::expired:
    case order_status::refunded:
    case order_status::changed:
      return true;
    case order_status::ticketed:
      return (!o.card || !o.card->is_open) && std::ranges::all_of(o.tickets, [&](auto const& t) {
               return seats.is_closed(t.departure);
             });
    case order_status::init:
    case order_status::reserved:
    case order_status::paid:
      return false;
  }
  return false;
}

void order_check::settled(
    orders_settled const& e, instant at, key_check const& keys, seat_check& seats, findings& out) {
  out.demand(!e.orders.empty(), "nothing_settled", "");
  for (auto const id : e.orders) {
    auto* const o = find(id, out);
    if (o == nullptr) {
      continue;
    }
    out.demand(is_over(*o, seats) && o->changing_to == order_id{}, "settled_too_early",
               to_text(id));
    out.demand(!keys.is_remembered(o->last_key), "settled_under_a_key", to_text(id));
    for (auto i = std::size_t{0}; i < o->tickets.size(); ++i) {
      if (o->status == order_status::ticketed && !o->refunded.has(i)) {
        seats.give(o->tickets[i], ticket_of(id, i), out);
      }
    }
    o->settled = true;
    o->expires_at = at;
    o->tickets = {};
    o->card.reset();
    o->funding = {};
  }
}

void order_check::told(recorded_result const& r, std::uint64_t key, findings& out) {
  if (auto* const o = find(r.order, out)) {
    out.demand(o->status == r.status && o->refunded == r.refunded, "told_another_state", r.order);
    o->last_key = std::max(o->last_key, key);
  }
}

void order_check::record_ends(findings& out) {
  for (auto const id : paid_in_record_) {
    out.demand(orders_.find(id)->status != order_status::paid, "paid_without_tickets", id);
  }
  paid_in_record_.clear();
}

void order_check::sweep(instant now) {
  auto const new_numbers = orders_.forget_settled(now - kAuditRetention, forgotten_ids_);
  for (auto& [departure, numbers] : orders_on_) {
    for (auto& number : numbers) {
      number = new_numbers[number];
    }
    std::erase(numbers, order_table::kForgotten);
  }
  std::erase_if(orders_on_, [](auto const& entry) { return entry.second.empty(); });
}

}  // namespace chepiao
