// The part of order_check that follows tickets and wishes through changes of their departures.

#include <algorithm>
#include <set>
#include <utility>

#include "sales/verify/order_check.h"

namespace chepiao {

bool order_check::is_live(order const& o, std::size_t ticket) {
  return ticket < o.tickets.size() && !o.refunded.has(ticket) &&
         (o.status == order_status::reserved || o.status == order_status::ticketed);
}

void order_check::index_order(departure_id departure, std::uint32_t number) {
  auto& orders = orders_on_[departure];
  if (orders.empty() || orders.back() != number) {
    orders.push_back(number);
  }
}

void order_check::closed(departure_closed const& e) {
  orders_on_.erase(e.departure);
}

bool order_check::revised(departure_revised const& e, seat_check& seats, findings& out) {
  auto listed = std::vector<std::pair<held_ticket*, departure_revised::ticket_update const*>>{};
  auto seen = std::set<ticket_id>{};
  auto orders = std::set<order_id>{};
  auto loses_places = false;
  for (auto const& to : e.tickets) {
    auto* const o = find(to.order, out);
    auto const id = ticket_id{.order = to.order, .index = to.ticket};
    if (o == nullptr || !is_live(*o, to.ticket) || o->tickets[to.ticket].departure != e.departure ||
        !seen.insert(id).second) {
      out.add("place_of_no_ticket", to_text(id));
      continue;
    }
    auto& t = o->tickets[to.ticket];
    out.demand(to.place == t.place || to.place == ticket_place::none, "another_kind_of_place",
               to_text(id));
    out.demand(to.place == ticket_place::none || seats.keeps_stations(t, to, e.route.run),
               "ticket_for_other_stations", to_text(id));
    loses_places = loses_places || (to.place == ticket_place::none && seats.carries(t));
    if (!o->borrows_places()) {
      seats.give(t, id, out);
    }
    orders.insert(to.order);
    listed.emplace_back(&t, &to);
  }
  revise_wishes(e, out);
  seats.revise(e, out);
  rename_departure(e.departure, e.successor);
  for (auto const& [t, to] : listed) {
    t->place = to->place;
    if (to->place != ticket_place::none) {
      t->from = to->from;
      t->to = to->to;
      t->seat = to->seat;
    }
    if (!orders_.find(to->order)->borrows_places()) {
      seats.reseat(*t, {.order = to->order, .index = to->ticket}, out);
    }
  }
  check_borrowers_of(orders, out);
  return loses_places;
}

void order_check::revise_wishes(departure_revised const& e, findings& out) {
  auto unlisted = std::set<std::pair<order_id, std::size_t>>{};
  for (auto const number : orders_on_[e.departure]) {
    auto const& waits_for = orders_[number].waits_for;
    for (auto i = std::size_t{0}; waits_for && i < waits_for->wishes.size(); ++i) {
      if (waits_for->wishes[i].departure == e.departure) {
        unlisted.emplace(orders_.id_of(number), i);
      }
    }
  }
  for (auto const& to : e.wishes) {
    if (unlisted.erase({to.order, to.wish}) == 0) {
      out.add("update_of_no_wish", to_text(to.order));
      continue;
    }
    auto& waits_for = *orders_.find(to.order)->waits_for;
    auto& wish = waits_for.wishes[to.wish];
    out.demand(to.becomes.departure == e.successor && to.becomes.place_class == wish.place_class &&
                   to.becomes.prices == wish.prices && to.becomes.standing == wish.standing,
               "wish_for_something_else", to_text(to.order));
    wish = to.becomes;
    waits_for.ends_at = std::ranges::max(waits_for.wishes, {}, &waiting_wish::closes_at).closes_at;
  }
  for (auto const& [id, wish] : unlisted) {
    out.add("wish_not_revised", to_text(id));
  }
}

// Tickets that are gone take the new id too: their order ends when that departure closes.
void order_check::rename_departure(departure_id from, departure_id to) {
  if (from == to) {
    return;
  }
  auto const orders = std::move(orders_on_[from]);
  orders_on_.erase(from);
  for (auto const number : orders) {
    for (auto& t : orders_[number].tickets) {
      t.departure = t.departure == from ? to : t.departure;
    }
    index_order(to, number);
  }
}

void order_check::affected(order_affected const& e, seat_check& seats, findings& out) {
  auto* const o = find(e.order, out);
  if (o == nullptr) {
    return;
  }
  auto const name = to_text(e.order);
  out.demand(std::ranges::all_of(e.tickets, [&](auto ticket) { return is_live(*o, ticket); }),
             "notice_of_no_ticket", name);
  for (auto const ticket : e.fee_free) {
    out.demand(is_live(*o, ticket), "notice_of_no_ticket", name);
    o->fee_free.add(ticket);
    if (e.is_kept) seats.keep({e.order, ticket});
  }
  if (e.pay_by != instant{}) {
    out.demand(o->status == order_status::reserved && e.pay_by < o->expires_at,
               "hold_not_shortened", name);
    o->expires_at = e.pay_by;
  }
  if (e.is_lasting || e.is_kept) o->outlasts_check_in |= o->checked_in & ticket_mask(e.fee_free);
}

// The right may end when the train leaves.
bool order_check::are_fee_free(order const& o,
                               std::vector<std::uint8_t> const& tickets,
                               instant at,
                               seat_check const& seats) {
  return std::ranges::all_of(tickets, [&](auto ticket) {
    return ticket < o.tickets.size() && o.fee_free.has(ticket) &&
           seats.is_ahead(o.tickets[ticket], at);
  });
}

}  // namespace chepiao
