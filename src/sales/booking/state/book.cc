#include "sales/booking/state/book.h"

#include <algorithm>
#include <bit>

#include "platform/base/check.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/booking/orders/sandbox_orders.h"
#include "sales/booking/state/hashes.h"

namespace chepiao {
namespace {

constexpr auto kLeavingSlack = seconds{60};

}  // namespace

std::uint32_t book::slot_of(departure_id id) const {
  return departure_slots_.find(hash_of(id),
                               [&](std::uint32_t slot) { return departures_[slot].id == id; });
}

departure_row const* book::find(departure_id id) const {
  auto const slot = slot_of(id);
  return slot == kNone ? nullptr : &departures_[slot];
}

std::uint32_t book::slot_of(order_id id) const {
  return order_slots_.find(hash_of(id), [&](std::uint32_t slot) { return orders_[slot].id == id; });
}

std::uint32_t book::existing(order_id id) const {
  auto const slot = slot_of(id);
  CHECK(slot != kNone);
  return slot;
}

account_row book::account(account_id id) const {
  auto const slot = account_slots_.find(
      hash_of(id), [&](std::uint32_t candidate) { return accounts_[candidate].id == id; });
  return slot == kNone ? account_row{.id = id} : accounts_[slot];
}

minor_units book::total(order_row const& o) const {
  if (auto const* const card = o.tickets == 0 ? cards_.find(slot_of(o.id)) : nullptr) {
    return card->terms.price;
  }
  auto sum = minor_units{};
  for (auto i = std::size_t{0}; i < o.tickets; ++i) {
    sum += ticket(o, i).price();
  }
  return sum;
}

minor_units book::due(std::uint32_t slot) const {
  auto const redeemed = supplement(slot).vouchers.redeemed;
  if (auto const* const waits = waiting_.find(slot); waits != nullptr) {
    return waits->deposit - redeemed;
  }
  auto const price = total(orders_[slot]);
  auto const* const change = exchanges_.find(slot);
  return (change == nullptr ? price : change->due(price)) - redeemed;
}

ticket_mask book::refunded_by(std::uint32_t slot, std::size_t refunds) const {
  auto mask = ticket_mask{};
  if (refunds == 0) {
    return mask;
  }
  if (auto const found = refunds_.find(slot); found != refunds_.end()) {
    for (auto i = std::size_t{0}; i < std::min(refunds, found->second.size()); ++i) {
      mask |= found->second[i].tickets;
    }
  }
  return mask;
}

std::size_t book::refunds(std::uint32_t slot) const {
  return orders_[slot].has_refunds ? refunds_.at(slot).size() : 0;
}

order_status book::status_without(std::uint32_t slot, ticket_mask gone) const {
  if (gone.count() < orders_[slot].tickets) {
    return order_status::ticketed;
  }
  auto const found = refunds_.find(slot);
  auto const changed =
      found != refunds_.end() && std::ranges::any_of(found->second, &refund_row::changed);
  return changed ? order_status::changed : order_status::refunded;
}

ticket_mask book::refunded(std::uint32_t slot) const {
  return refunded_by(slot, refunds(slot));
}

minor_units book::fees_kept(std::uint32_t slot) const {
  auto const& o = orders_[slot];
  if (o.tickets == 0 || o.status == order_status::reserved || o.is_abandoned()) {
    return {};
  }
  auto const* const change = exchanges_.find(slot);
  auto kept = change == nullptr ? minor_units{} : change->fee;
  if (o.has_refunds) {
    for (auto const& each : refunds_.at(slot)) {
      kept += each.changed ? minor_units{} : worth(o, each.tickets) - each.amount;
    }
  }
  auto const other = supplement(slot);
  return kept - other.reclaimed - other.returned;
}

ticket_mask book::checked_in(std::uint32_t slot) const {
  auto const& o = orders_[slot];
  auto mask = ticket_mask{};
  for (auto i = std::size_t{0}; i < o.tickets; ++i) {
    if (ticket(o, i).checked_in) mask.add(i);
  }
  return mask;
}

bool book::holds(hold_queue::entry const& e) const {
  auto const& o = orders_[e.order];
  return o.used && (o.status == order_status::reserved || o.status == order_status::init) &&
         o.expires_at() == e.expires_at;
}

std::optional<instant> book::next_expiry(milliseconds waitlist_delay) const {
  auto const waiting = waiting_.next_end().transform([&](instant at) { return at + waitlist_delay; });
  if (unpaid_.empty()) {
    return waiting;
  }
  auto const hold = unpaid_.front().expires_at;
  return waiting ? std::min(*waiting, hold) : hold;
}

std::vector<std::uint32_t> book::expired_by(instant now, milliseconds waitlist_delay, std::size_t max) const {
  auto slots = waiting_.ended_by(now - waitlist_delay, max);
  if (slots.size() == max) {
    return slots;
  }
  unpaid_.visit_due(
      now, [this](auto const& e) { return holds(e); },
      [&](std::uint32_t slot) {
        slots.push_back(slot);
        return slots.size() < max;
      });
  return slots;
}

std::optional<instant> book::next_closing() const {
  auto const card = cards_.next_closing();
  return closings_.empty() ? card
                           : std::min(closings_.begin()->first, card.value_or(instant::max()));
}

std::vector<departure_id> book::closing_by(instant now, std::size_t max) const {
  auto ids = std::vector<departure_id>{};
  for (auto const& [at, slot] : closings_) {
    if (at > now || ids.size() == max) {
      break;
    }
    ids.push_back(departures_[slot].id);
  }
  return ids;
}

std::optional<instant> book::next_leaving() const {
  if (over_.empty()) {
    return std::nullopt;
  }
  return over_.size() >= kLeavingAtOnce ? over_since_ : over_since_ + kLeavingSlack;
}

std::vector<order_id> book::leaving(std::size_t max) const {
  auto ids = std::vector<order_id>{};
  for (auto const slot : over_) {
    if (ids.size() == max) {
      break;
    }
    ids.push_back(orders_[slot].id);
  }
  return ids;
}

// Nothing can happen to the order any more, and nobody is told of it by a key.
bool book::may_leave(std::uint32_t slot) const {
  auto const& o = orders_[slot];
  if (o.keys() > 0 || exchanges_.is_changing(o.id)) {
    return false;
  }
  switch (o.status) {
    case order_status::cancelled:
    case order_status::expired:
    case order_status::refunded:
    case order_status::changed:
      return true;
    case order_status::ticketed:
      if (o.tickets == 0) {
        auto const* const card = cards_.find(slot);
        return card == nullptr || !card->is_open;
      }
      for (auto i = std::size_t{0}; i < o.tickets; ++i) {
        if (departure(ticket(o, i)).stock) {
          return false;
        }
      }
      return true;
    case order_status::init:
    case order_status::reserved:
    case order_status::paid:
      return false;
  }
  return false;
}

namespace {

held_ticket told(ticket_row const& t,
                 departure_id departure,
                 printed_seats::names const& printed,
                 shared_offer const& offer) {
  return {.passenger = t.passenger,
          .document = t.document,
          .type = t.type,
          .leg = t.leg,
          .departure = departure,
          .place_class = t.place_class,
          .from = t.from,
          .to = t.to,
          .seat = t.seat,
          .price = t.price(),
          .coach = printed.coach,
          .label = printed.label,
          .place = t.place,
          .boards_after = t.boards_after,
          .public_price = t.public_price(),
          .rules = t.rules(),
          .marks = t.marks(),
          .offer = offer};
}

// The order was paid for and nobody travels.
bool ended_unused(order_status status) {
  return status == order_status::cancelled || status == order_status::expired;
}

bool waits(order_status status) {
  return status == order_status::init || status == order_status::paid || ended_unused(status);
}

}  // namespace

order_view book::view(std::uint32_t slot, order_status status, ticket_mask refunded) const {
  auto const& o = orders_[slot];
  auto out = order_view{.order = o.id,
                        .account = owner(o),
                        .status = status,
                        .money = money(o),
                        .total = {},
                        .returned = {},
                        .created_at = o.created_at(),
                        .expires_at = o.expires_at(),
                        .refunded = refunded,
                        .tickets = {},
                        .due = due(slot),
                        .replaces = {},
                        .waits_for = {},
                        .is_test = is_test_order(*this, slot, status),
                        .promo = promos_.use_of(slot),
                        .vouchers = supplement(slot).vouchers,
                        .returnable_fees = fees_kept(slot),
                        .is_opening = o.is_opening};
  if (auto const* const card = cards_.find(slot)) {
    out.card = card_view{.terms = card->terms, .rides_used = card->rides_used};
    out.returned =
        status == order_status::refunded ? supplement(slot).returned : minor_units{};
  }
  if (auto const* const row = waiting_.find(slot); row != nullptr) {
    out.waits_for = waiting_view{.passengers = row->passengers,
                                 .wishes = row->wishes,
                                 .ends_at = row->ends_at,
                                 .deposit = row->deposit,
                                 .added_trains = row->added.has_value()};
    if (waits(status)) {
      out.total = row->deposit;
      out.returned = ended_unused(status) && row->rank != 0 ? row->deposit : minor_units{};
      return out;
    }
    out.returned = row->deposit - total(o);
  }
  out.total = total(o);
  if (auto const* const change = exchanges_.find(slot); change != nullptr) {
    out.replaces = exchange_view{.order = change->old_order,
                                 .tickets = change->tickets,
                                 .credit = change->credit,
                                 .fee = change->fee,
                                 .others = change->others,
                                 .rebooks = change->rebooks,
                                 .booking = booking_id(*this, slot),
                                 .keeps_places = supplement(slot).keeps_places,
                                 .is_split = supplement(slot).is_split};
    if (status != order_status::reserved && !ended_unused(status)) {
      out.returned = change->left_over(out.total);
    }
  }
  if (refunded.any()) {
    auto const found = refunds_.find(slot);
    CHECK(found != refunds_.end());
    for (auto const& one : found->second) {
      if ((one.tickets & ~refunded).empty()) {
        out.returned += one.amount;
        out.changed |= one.changed ? one.tickets : ticket_mask{};
      }
    }
  }
  // A repeat of an earlier command shows the order as it was then.
  if (!out.card && status == o.status && refunded == this->refunded(slot)) {
    add_amounts_to(out.compensated, compensated(slot));
    out.returned += supplement(slot).returned + total_amount(out.compensated);
  }
  out.tickets.reserve(o.tickets);
  out.routes.reserve(o.tickets);
  for (auto i = std::uint32_t{0}; i < o.tickets; ++i) {
    auto const& t = ticket(o, i);
    auto const* const history = find_history(o.first_ticket + i);
    auto const id = history != nullptr ? history->latest.departure : departure(t).id;
    out.tickets.push_back(told(t, id, printed_[t.printed()], offer(t)));
    out.routes.push_back(route_of(o, i));
  }
  return out;
}

}  // namespace chepiao
