// Settling the passengers of a departure that does not run as it was sold.

#include <algorithm>
#include <bit>
#include <iterator>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "sales/booking/after_sale/linked_tickets.h"
#include "sales/booking/decide.h"
#include "sales/booking/departures/run_progress.h"
#include "sales/booking/disruptions/kept_tickets.h"
#include "sales/booking/disruptions/lost_tickets.h"
#include "sales/booking/disruptions/party_move.h"
#include "sales/booking/disruptions/protect_journeys.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/booking/state/recorded_route.h"

namespace chepiao {
namespace {

// Tickets of the order that are there and cannot be travelled with.
ticket_mask affected(book const& b, std::uint32_t slot, departure_row const& row) {
  auto const& o = b.order(slot);
  auto const live = o.status == order_status::reserved || o.status == order_status::ticketed;
  auto const gone = b.refunded(slot);
  auto mask = ticket_mask{};
  for (auto i = std::size_t{0}; live && i < o.tickets; ++i) {
    auto const& t = b.ticket(o, i);
    auto const kept = t.place != ticket_place::none && row.carries(t.from, t.to);
    if (!gone.has(i) && b.departure(t).id == row.id && !kept) {
      auto const rights = b.rights_of(o, i);
      if (!rights.is_kept || rights.may_be_moved) mask.add(i);
    }
  }
  // A compensated ticket is never settled, so it must not bring in its companions again and again.
  auto const open = ~listed_tickets(b.compensated(slot));
  return with_companions(b, slot, mask & open) & open;
}

// The check-in stays with the first part of a divided ticket, so any ticket of the order counts.
bool has_checked_in(book const& b, std::uint32_t slot, departure_row const& row) {
  return b.checked_in(slot).any() &&
         std::ranges::any_of(ticket_indices(b.checked_in(slot)), [&](std::uint8_t index) {
           return b.departure(b.ticket(b.order(slot), index)).id == row.id;
         });
}

// The orders with such tickets: those who have checked in come first and the absent last, and
// otherwise who bought first.
std::vector<std::uint32_t> affected_orders(book const& b, departure_row const& row) {
  auto slots = std::vector<std::uint32_t>{};
  for (auto const slot : row.orders) {
    if (b.is_order(slot) && affected(b, slot, row).any()) {
      slots.push_back(slot);
    }
  }
  auto const& absent = b.disrupted().terms_of(row.id).absent;
  std::ranges::sort(slots, {}, [&](std::uint32_t slot) {
    auto const& o = b.order(slot);
    return std::tuple{!has_checked_in(b, slot, row), std::ranges::count(absent, o.id) > 0,
                      o.created_at(), o.id};
  });
  slots.erase(std::ranges::unique(slots).begin(), slots.end());
  return slots;
}

// The affected tickets of this order, then those of its booking that share their fate: a change can
// leave a party in several orders. They have the same class, and the same stops or no adult.
ticket_set affected_party(book const& b, order_tickets own, departure_row const& row) {
  auto const first_of = [&](order_tickets part) { return b.ticket(ticket_ids_in({part}).front()); };
  auto const has_adult = [&](order_tickets part) {
    return std::ranges::any_of(ticket_ids_in({part}), [&](ticket_id id) {
      return b.ticket(id).type != passenger_type::child;
    });
  };
  auto others = ticket_set{};
  for (auto const slot : booking_slots(b, b.slot_of(own.order))) {
    auto const part = order_tickets{b.order(slot).id, affected(b, slot, row)};
    if (part.order == own.order || part.tickets.empty() ||
        b.order(slot).status != order_status::ticketed) {
      continue;
    }
    auto const ours = first_of(own);
    auto const theirs = first_of(part);
    if (ours.place_class == theirs.place_class &&
        ((ours.from == theirs.from && ours.to == theirs.to) || !has_adult(own) ||
         !has_adult(part))) {
      others.push_back(part);
    }
  }
  std::ranges::sort(others, {}, &order_tickets::order);
  return ticket_set_of(own, others);
}

// The stop at which the ride of one of these tickets is interrupted; none if no part of it runs.
std::optional<stop_index> interruption_of(book const& b,
                                          ticket_set const& party,
                                          departure_row const& row) {
  auto const swapped_at = b.disrupted().terms_of(row.id).swapped_at;
  auto const at = swapped_at != stop_index{} ? swapped_at : row.runs_to;
  auto is_before = false;
  auto is_after = false;
  for (auto const id : ticket_ids_in(party)) {
    auto const t = b.ticket(id);
    // A catalog version may have left a ticket without a place with the stops of an older route.
    if (t.from < row.runs_from || (t.place == ticket_place::none && at != swapped_at) ||
        b.rights_of(b.order(id.order), id.index).is_kept) {
      return std::nullopt;
    }
    is_before = is_before || t.from < at;
    is_after = is_after || at < t.to;
  }
  return is_before && is_after && recorded_route(row) != nullptr ? std::optional{at} : std::nullopt;
}

// As much of the party as one order can hold once it is split. The others follow in later records.
ticket_set part_to_split(book const& b, ticket_set const& party) {
  if (ticket_ids_in(party).size() <= kSplitTicketsMax) return party;
  auto const& o = b.order(party.front().order);
  auto mask = ticket_mask{};
  for (auto const index : ticket_indices(party.front().tickets)) {
    auto const more = with_linked(b, o, mask | ticket_bit(index));
    if (more.count() <= kSplitTicketsMax) mask = more;
  }
  return {{o.id, mask}};
}

// Writes down what becomes of orders, one after the other.
class settlement {
 public:
  settlement(book const& b, sale const& s, departure_row const& row, instant now)
      : book_{b}, sale_{s}, row_{row}, terms_{b.disrupted().terms_of(row.id)}, now_{now} {}

  // False when the rest has to wait for the next record: where people can be moved rests on what
  // was decided here.
  bool add(std::uint32_t slot) {
    auto const has_replacements = !terms_.replacements.empty();
    if (book_.order(slot).status == order_status::reserved) {
      cancel(slot);
      return !has_replacements;
    }
    auto const own = order_tickets{book_.order(slot).id, affected(book_, slot, row_)};
    auto const party = has_replacements ? affected_party(book_, own, row_) : ticket_set{own};
    auto const at = interruption_of(book_, party, row_);
    auto const is_under_way = at && any_ticket(party, [&](ticket_id id) {
                                return has_boarded(book_, book_.ticket(id), now_);
                              });
    for (auto const& [id, tickets] : party) {
      if (book_.changes().is_changing(id)) {  // nothing can be changed for them any more
        cancel(book_.changes().changing_to(id));
        if (has_replacements || is_under_way) return false;
      }
    }
    if (auto moved = exchange_for(party, at, is_under_way)) {
      if (events_.empty()) events_ = *std::move(moved);
      return false;
    }
    auto const was_kept = any_ticket(party, [&](ticket_id id) {
      return book_.rights_of(book_.order(id.order), id.index).is_kept;
    });
    if (was_kept || terms_.keeps_tickets) {
      for (auto const& part : party) events_.emplace_back(keep_tickets(part, !was_kept));
      return party.size() == 1;
    }
    auto refund = refund_lost_tickets(book_, sale_, party, now_);
    std::ranges::move(refund.events, std::back_inserter(events_));
    protect_rest(slot, party);
    // The booking's other orders are still in the caller's list.
    return party.size() == 1 && !refund.changes_booking;
  }
  std::vector<event> take() { return std::move(events_); }

 private:
  static bool any_ticket(ticket_set const& party, auto const& test) {
    return std::ranges::any_of(ticket_ids_in(party), test);
  }

  party_move exchange_for(ticket_set const& party,
                          std::optional<stop_index> at,
                          bool is_under_way) const {
    for (auto const other : terms_.replacements) {
      auto moved = is_under_way ? std::nullopt : move_party(book_, sale_, party, other, now_);
      if (moved) return moved;
    }
    // Where buyers are left to choose, a change of vehicles is better than no seat at all.
    if (!at || !(is_under_way || terms_.keeps_tickets)) return std::nullopt;
    auto const part = part_to_split(book_, party);
    for (auto const other : terms_.replacements) {
      if (auto moved = split_party(book_, sale_, part, *at, other, now_)) return moved;
    }
    return is_under_way ? split_party(book_, sale_, part, *at, std::nullopt, now_) : std::nullopt;
  }

  void protect_rest(std::uint32_t slot, ticket_set const& refunded) {
    if (refunded.size() > 1 || may_have_connections(book_, slot)) {
      auto orders = booking_orders(book_, slot);
      for (auto& order : orders) {
        order.refunded |= mask_in(refunded, order.order);
      }
      std::ranges::move(protect_journeys(book_, sale_, orders, now_, next_trains::not_offered),
                        std::back_inserter(events_));
    }
  }

  void cancel(std::uint32_t slot) {
    if (cancelled_.insert(slot).second) events_.emplace_back(cancel_hold(book_, slot));
  }

  book const& book_;
  sale const& sale_;
  departure_row const& row_;
  disruptions::terms const& terms_;
  instant now_;
  std::vector<event> events_;
  std::set<std::uint32_t> cancelled_;
};

// For the journeys that a kept ticket or a later arrival has broken, once all are settled.
std::vector<event> protect_interrupted(book const& b,
                                       sale const& s,
                                       departure_row const& row,
                                       instant now) {
  auto out = std::vector<event>{};
  auto seen = std::set<order_id>{};
  for (auto const [slot, index] : b.live_tickets_on(row)) {
    if ((b.supplement(slot).is_split || b.rights_of(b.order(slot), index).is_kept) &&
        seen.insert(booking_id(b, slot)).second) {
      std::ranges::move(protect_journeys(b, s, booking_orders(b, slot), now),
                        std::back_inserter(out));
    }
  }
  return out;
}

}  // namespace

result<outcome> decide(book const& b, sale const& s, serve_disruptions const&, instant now) {
  auto const id = b.disrupted().to_serve();
  if (!id) return outcome{};
  auto out = outcome{};
  if (auto const* const row = b.find(*id); row != nullptr && row->stock) {
    auto done = settlement{b, s, *row, now};
    auto orders = std::size_t{0};
    for (auto const slot : affected_orders(b, *row)) {
      if (++orders > kRefundedPerRecordMax || !done.add(slot)) break;
    }
    if (out.events = done.take(); !out.events.empty()) return out;
    out.events = protect_interrupted(b, s, *row, now);
  }
  out.events.emplace_back(disruption_served{*id});
  return out;
}

}  // namespace chepiao
