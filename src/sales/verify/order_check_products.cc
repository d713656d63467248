// The part of order_check that is about cards, vouchers, extras and borrowed places.
#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

#include "sales/verify/order_check.h"

namespace chepiao {
namespace {

bool has_same_place(held_ticket const& a, held_ticket const& b) {
  return a.departure == b.departure && a.place_class == b.place_class && a.place == b.place &&
         (a.place == ticket_place::none || (a.from == b.from && a.to == b.to && a.seat == b.seat));
}

bool is_valid_on(audited_card const& pass, held_ticket const& t) {
  auto const day = t.departure.day + t.boards_after;
  return pass.kind == product_kind::pass && pass.is_open && pass.first_day <= day &&
         day <= pass.last_day;
}

void add_rides(std::map<order_id, std::int64_t>& rides, held_ticket const& t, int step) {
  if (auto const& use = t.offer->pass; use && use->takes_ride) {
    rides[use->pass] += step;
  }
}

}  // namespace

void order_check::ordered(card_ordered const& e, instant at, findings& out) {
  auto const& terms = e.card;
  out.demand(e.expires_at > at, "hold_without_time", e.order);
  out.demand(count(terms.price) > 0 &&
                 (terms.kind == product_kind::gift_card ||
                  (terms.kind == product_kind::pass && terms.first_day <= terms.last_day)),
             "card_malformed", e.order);
  auto fresh = order{.status = order_status::reserved,
                     .expires_at = e.expires_at,
                     .price = count(terms.price),
                     .id_has_time = forgotten_order_ids::begins_with_time(e.order, at),
                     .account = e.account,
                     .tickets = {},
                     .replaces = {},
                     .waits_for = {},
                     .changing_to = {},
                     .card = audited_card{.kind = terms.kind,
                                          .refundable_until = terms.refundable_until,
                                          .closes_at = terms.closes_at,
                                          .first_day = terms.first_day,
                                          .last_day = terms.last_day,
                                          .rides = terms.rides}};
  out.demand(orders_.add(e.order, std::move(fresh)).has_value(), "order_made_twice", e.order);
}

void order_check::issued(card_issued const& e, findings& out) {
  auto* const o = find(e.order, out);
  if (o == nullptr) {
    return;
  }
  if (!o->card || o->status != order_status::paid) {
    return out.add("illegal_transition", to_text(e.order));
  }
  auto const has_voucher = e.voucher != voucher_id{};
  out.demand(has_voucher == (o->card->kind == product_kind::gift_card), "card_malformed", e.order);
  if (has_voucher) {
    vouchers_.credit(e.voucher, o->price);
  }
  o->card->voucher = e.voucher;
  o->card->is_open = true;
  o->status = order_status::ticketed;
}

void order_check::refunded(card_refunded const& e, instant at, findings& out) {
  auto* const o = find(e.order, out);
  if (o == nullptr) {
    return;
  }
  if (!o->card || !o->card->is_open) {
    return out.add("illegal_transition", to_text(e.order));
  }
  auto& card = *o->card;
  auto const amount = count(e.amount);
  auto const is_asked = e.cause == refund_cause::asked;
  auto const is_gift_card = card.kind == product_kind::gift_card;
  out.demand(!is_asked || at < card.refundable_until, "card_refunded_too_late", e.order);
  // Staff may refund only a part of a pass.
  auto const may_keep = is_asked || (e.cause == refund_cause::waived && !is_gift_card);
  out.demand(may_keep || e.fee == minor_units{}, "fee_without_cause", e.order);
  out.demand(amount >= 0 && count(e.fee) >= 0 && amount + count(e.fee) <= o->price &&
                 (!is_gift_card || (amount == o->price && e.voucher == voucher_id{})),
             "refund_of_another_amount", e.order);
  if (is_gift_card) {
    vouchers_.debit(card.voucher, o->price, out);
  }
  o->given_back += amount + count(e.fee);
  pay_back(*o, amount, e.refunded_to, out, e.voucher);
  card.is_open = false;
  o->status = order_status::refunded;
}

void order_check::refunded(discount_returned const& e, findings& out) {
  if (auto* const o = find(e.order, out)) {
    out.demand(e.amount > minor_units{}, "refund_of_another_amount", e.order);
    pay_back(*o, count(e.amount), e.refunded_to, out, e.voucher);
  }
}

void order_check::refunded(fee_returned const& e, findings& out) {
  if (auto* const o = find(e.order, out)) {
    if (count(e.amount) <= 0 || count(e.amount) > o->fees) {
      return out.add("more_returned_than_kept", to_text(e.order));
    }
    o->fees -= count(e.amount);
    pay_back(*o, count(e.amount), e.refunded_to, out);
  }
}

void order_check::compensated(tickets_compensated const& e,
                              compensation_check& compensation,
                              findings& out) {
  if (auto* const o = find(e.order, out)) {
    out.demand(o->status == order_status::ticketed, "illegal_transition", e.order);
    compensation.paid(e, o->tickets, o->refunded, out);
    pay_back(*o, count(e.amount()), e.refunded_to, out, e.voucher);
  }
}

void order_check::voided(sale_voided const& e, findings& out) {
  if (auto const* const o = find(e.order, out)) {
    out.demand(o->status == order_status::ticketed && (o->refunded | o->checked_in).empty(),
               "voided_after_use", e.order);
  }
}

void order_check::closed(card_closed const& e, instant at, findings& out) {
  auto* const o = find(e.order, out);
  if (o == nullptr) {
    return;
  }
  if (!o->card || !o->card->is_open) {
    return out.add("illegal_transition", to_text(e.order));
  }
  out.demand(at >= o->card->closes_at, "card_closed_early", e.order);
  o->card->is_open = false;
}

void order_check::redeemed(voucher_redeemed const& e, instant at, findings& out) {
  auto const amount = count(e.amount);
  vouchers_.debit(e.voucher, amount, out);
  out.demand(!vouchers_.is_void(e.voucher), "void_voucher_spent", e.order);
  auto* const o = find(e.order, out);
  if (o == nullptr) {
    return;
  }
  out.demand(is_unpaid(*o), "illegal_transition", e.order);
  out.demand(at < o->expires_at, "paid_after_its_deadline", e.order);
  out.demand(amount <= amount_due(*o), "redeemed_more_than_due", e.order);
  out.demand(!o->card || o->card->kind != product_kind::gift_card, "gift_card_paid_by_voucher",
             e.order);
  o->paid += amount;
  captured_ += amount;
  add_funding(o->funding, {e.voucher, amount});
}

void order_check::pay_back(
    order& o, std::int64_t amount, refund_route const& route, findings& out, voucher_id credit) {
  returned_ += amount;
  if (credit != voucher_id{}) {
    out.demand(route.empty(), "refund_misrouted", "credit has a route");
    vouchers_.credit(credit, amount);
  } else if (route.empty()) {
    vouchers_.pay_back(o.funding, amount);
  } else {
    for (auto const& part : route) {
      amount -= count(part.amount);
      if (part.voucher != voucher_id{}) vouchers_.credit(part.voucher, count(part.amount));
    }
    out.demand(amount == 0, "refund_misrouted", "its parts do not add up");
  }
}

void order_check::refunded(order_recalled const& past,
                           recall_check::refund const& e,
                           findings& out) {
  auto const* const known = orders_.find(past.order);
  out.demand(known == nullptr || (known->settled && (known->refunded & ~past.gone).empty()),
             "recalled_order_differs", past.order);
  auto forgotten = order{};
  pay_back(forgotten, e.amount, e.route, out, e.credit);
  for (auto const index : ticket_indices(e.tickets)) {
    if (index < past.tickets.size()) count_ride(past.tickets[index], -1);
  }
}

void order_check::check_price(held_ticket const& t, order_id name, findings& out) {
  out.demand(count(t.price) >= 0, "price_negative", name);
  auto extras = std::int64_t{0};
  for (auto const& unit : t.offer->extras) {
    out.demand(count(unit.price) >= 0, "price_negative", name);
    extras += count(unit.price);
  }
  out.demand(extras == 0 || extras <= count(t.price), "extras_exceed_the_price", name);
}

audited_card* order_check::find_card(order_id id) {
  auto* const o = orders_.find(id);
  return o != nullptr && o->card ? &*o->card : nullptr;
}

void order_check::count_ride(held_ticket const& t, int step) {
  if (auto const& use = t.offer->pass; use && use->takes_ride) {
    if (auto* const pass = find_card(use->pass)) {
      pass->rides_used += step;
    }
  }
}

// A change may keep a ride of a pass that is over by now: a disruption moves every passenger.
void order_check::use_passes(order_reserved const& e, findings& out) {
  auto added = std::map<order_id, std::int64_t>{};
  for (auto const& t : e.tickets) {
    add_rides(added, t, 1);
    if (auto const& use = t.offer->pass; use && !e.replaces) {
      auto const* const pass = find_card(use->pass);
      out.demand(pass != nullptr && is_valid_on(*pass, t), "pass_not_valid", e.order);
    }
  }
  if (added.empty()) {
    return;
  }
  for (auto const& id : ticket_ids_in(e.replaces ? e.replaces->parts() : ticket_set{})) {
    if (auto const* const old = orders_.find(id.order); old != nullptr && is_live(*old, id.index)) {
      add_rides(added, old->tickets[id.index], -1);
    }
  }
  for (auto const& [id, rides] : added) {
    auto const* const pass = find_card(id);
    out.demand(rides <= 0 || pass == nullptr || pass->rides == 0 ||
                   pass->rides_used + rides <= pass->rides,
               "pass_overused", e.order);
  }
  for (auto const& t : e.tickets) {
    count_ride(t, 1);
  }
}

void order_check::check_borrowed_places(order_id id, findings& out) {
  auto const* const o = orders_.find(id);
  if (o == nullptr || !o->replaces || !o->replaces->keeps_places) {
    return;
  }
  auto const& change = *o->replaces;
  auto const* const lender = orders_.find(change.order);
  auto const lends = [&](std::uint8_t index, held_ticket const& borrower) {
    return is_live(*lender, index) && has_same_place(lender->tickets[index], borrower);
  };
  auto const added = o->tickets | std::views::drop(change.tickets.size());
  auto const is_free_lap = [](held_ticket const& t) {
    return t.place == ticket_place::lap && t.price == minor_units{};
  };
  out.demand(lender != nullptr && change.others.empty() && change.rebooks.empty() &&
                 std::ranges::equal(change.tickets,
                                    o->tickets | std::views::take(change.tickets.size()), lends) &&
                 std::ranges::all_of(added, is_free_lap),
             "borrows_another_place", id);
}

void order_check::check_borrowers_of(std::set<order_id> const& moved, findings& out) {
  auto borrowers = std::set<order_id>{};
  for (auto const id : moved) {
    if (auto const* const o = orders_.find(id)) {
      borrowers.insert(o->borrows_places() ? id : o->changing_to);
    }
  }
  for (auto const id : borrowers) {
    check_borrowed_places(id, out);
  }
}

}  // namespace chepiao
