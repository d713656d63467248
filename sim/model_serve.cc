#include <algorithm>
#include <utility>

#include "sim/demand.h"
#include "sim/model.h"

// What becomes of those who bought what is not run, by the plain rule: in the order of purchase,
// holds end; who has a ticket is moved with all of the party to the first of the replacements that
// takes them, at no cost, else all of the price goes back.

namespace chepiao::sim {
namespace {

// No child travels on without the last grown-up of its leg.
ticket_mask children_left(order_view const& o, ticket_mask behind) {
  auto left = ticket_mask{};
  for (auto i = std::size_t{0}; i < o.tickets.size(); ++i) {
    if (o.tickets[i].type != passenger_type::child || is_in(o.refunded | behind, i)) {
      continue;
    }
    auto stay = 0;
    auto go = 0;
    for (auto j = std::size_t{0}; j < o.tickets.size(); ++j) {
      auto const grown_up = o.tickets[j].type != passenger_type::child;
      if (grown_up && o.tickets[j].leg == o.tickets[i].leg && !is_in(o.refunded, j)) {
        ++(is_in(behind, j) ? go : stay);
      }
    }
    if (stay == 0 && go > 0) left.add(i);
  }
  return left;
}

bool has_checked_in(order_view const& o, departure_id departure) {
  return std::ranges::any_of(ticket_indices(o.checked_in), [&](std::uint8_t index) {
    return o.tickets[index].departure == departure;
  });
}

}  // namespace

std::vector<held_ticket> model::tickets_in(ticket_set const& set) const {
  auto out = std::vector<held_ticket>{};
  for (auto const id : ticket_ids_in(set)) {
    out.push_back(orders_.at(id.order).tickets[id.index]);
  }
  return out;
}

std::optional<model::left_behind> model::next_left_behind() const {
  auto const departure = disrupted_.begin()->first;
  if (closed_.contains(departure)) {
    return {};
  }
  auto first = std::optional<left_behind>{};
  auto first_rank = std::pair<bool, instant>{};
  auto all = ticket_set{};
  for (auto const& [id, o] : orders_) {
    auto mask = ticket_mask{};
    for (auto i = std::size_t{0}; is_live(o) && i < o.tickets.size(); ++i) {
      auto const& t = o.tickets[i];
      auto const kept = is_run(departure, t.from, t.to) && t.place != ticket_place::none;
      if (is_in(o.refunded, i) || t.departure != departure || kept) {
        continue;
      }
      for (auto j = std::size_t{0}; j < o.tickets.size(); ++j) {  // the parts go together
        auto const linked = o.tickets[j].leg == t.leg && o.tickets[j].document == t.document;
        if (linked) mask.add(j);
      }
    }
    mask |= children_left(o, mask);
    add_to(all, order_tickets{id, o.status == order_status::ticketed ? mask : ticket_mask{}});
    auto const rank = std::pair{!has_checked_in(o, departure), o.created_at};
    if (mask.any() && (!first || rank < first_rank)) {  // of one moment: by number
      first = left_behind{.order = id, .tickets = mask};
      first_rank = rank;
    }
  }
  if (!first || disrupted_.begin()->second.empty()) {
    return first;
  }
  auto const ours = tickets_in(first->party());
  auto const is_child = [](auto const& t) { return t.type == passenger_type::child; };
  for (auto const& part : all) {
    auto const theirs = tickets_in({part});
    if (part.order != first->order &&
        orders_.at(part.order).booking() == orders_.at(first->order).booking() &&
        theirs[0].place_class == ours[0].place_class &&
        ((theirs[0].from == ours[0].from && theirs[0].to == ours[0].to) ||
         std::ranges::all_of(ours, is_child) || std::ranges::all_of(theirs, is_child))) {
      first->others.push_back(part);
    }
  }
  return first;
}

model::left_behind model::demand_left_behind() const {
  demand(!disrupted_.empty(), "somebody lost what is run");
  demand(owed_refunds_.empty(), "only a part of a party was refunded");
  auto const next = next_left_behind();
  demand(next.has_value(), "somebody lost what is run as it was sold");
  return *next;
}

bool model::has_ticket(document_hash who, departure_id departure) const {
  for (auto const& [id, o] : orders_) {
    for (auto i = std::size_t{0}; is_live(o) && i < o.tickets.size(); ++i) {
      if (o.tickets[i].document == who && o.tickets[i].departure == departure &&
          !is_in(o.refunded, i)) {
        return true;
      }
    }
  }
  return false;
}

std::optional<leg_request> model::destination_of(left_behind const& behind, instant now) const {
  auto const party = tickets_in(behind.party());
  auto const& one = party.front();
  auto const apart = std::ranges::any_of(party, [&](auto const& t) {
    return t.from != one.from || t.to != one.to || t.place_class != one.place_class;
  });
  auto const seats =
      std::ranges::count_if(party, [](auto const& t) { return t.place != ticket_place::lap; });
  if (apart || seats == 0) {
    return {};
  }
  auto const stop_at = [](departure_id d, std::uint32_t station) {
    auto at = std::uint16_t{0};
    while (at < railway::stops(d.service) && railway::station(d.service, at) != station) {
      ++at;
    }
    return at;
  };
  for (auto const other : disrupted_.begin()->second) {
    auto const here = [&](stop_index stop) {
      return stop_at(other, railway::station(one.departure.service, std::to_underlying(stop)));
    };
    auto const leg = leg_request{.departure = other,
                                 .from = stop_index{here(one.from)},
                                 .to = stop_index{here(one.to)},
                                 .place_class = one.place_class,
                                 .seats = {}};
    auto const travels = [&](auto const& t) { return has_ticket(t.document, other); };
    if (!refusal_of(leg, now) &&
        std::cmp_greater_equal(grid_.free(other, leg.place_class, std::to_underlying(leg.from),
                                          std::to_underlying(leg.to)),
                               seats) &&
        std::ranges::none_of(party, travels) &&
        std::ranges::none_of(behind.party(), [&](order_tickets part) {
          return route_refusal(part, leg, true).has_value();
        })) {
      return leg;
    }
  }
  return {};
}

// Whose journey was moved keeps the rules of the day of sale.
instant model::bought(order_view const& o) const {
  auto const found = bought_.find(o.order);
  return found == bought_.end() ? o.created_at : found->second;
}

void model::demand_cause(refund_cause cause) const {
  demand(cause == (serving_ ? refund_cause::disruption : refund_cause::asked),
         "it says that it happened for another reason");
}

void model::move_here(order_view& fresh,
                      order_reserved const& e,
                      std::optional<leg_request> const& leg,
                      instant now) const {
  auto const next = demand_left_behind();
  auto const& old = orders_.at(next.order);
  demand(e.replaces && e.replaces->order == next.order && e.account == old.account,
         "order {} was moved before order {}", e.replaces->order, next.order);
  demand(old.status == order_status::ticketed && change_of(next.order) == nullptr,
         "order {} was moved, and its change goes on", next.order);
  demand(e.replaces->fee == minor_units{} && e.replaces->difference_fee == minor_units{},
         "to be moved costs a fee");
  demand(leg.has_value(), "order {} was moved where it cannot be", next.order);
  auto row = exchange_view{.order = next.order,
                           .tickets = next.tickets,
                           .others = next.others,
                           .booking = old.booking()};
  auto at = e.tickets.begin();
  auto const party = tickets_in(next.party());
  for (auto expected : party) {
    demand(at != e.tickets.end(), "not everybody was moved");
    expected.leg = party.front().leg;
    expected.departure = leg->departure;
    expected.from = leg->from;
    expected.to = leg->to;
    expected.place = expected.place == ticket_place::lap ? ticket_place::lap : ticket_place::seat;
    expected.seat = at->seat;  // which one, and whether it is there, was looked at
    expected.coach = at->coach;
    expected.label = at->label;
    expected.boards_after = at->boards_after;
    demand(*at == expected, "moved to another journey, or another passenger was");
    row.credit += expected.price;
    ++at;
  }
  demand(at == e.tickets.end(), "more were moved than had a ticket");
  auto given = ticket_mask{};
  for (auto const i : e.replaces->tickets) {
    given |= ticket_bit(i);
  }
  demand(given == next.tickets && e.replaces->others == next.others,
         "other tickets were given for it");
  demand(e.expires_at == now + limits_.hold_time, "moved with another deadline");
  fresh.replaces = row;
  fresh.due = {};
}

void model::demand_given_back(tickets_refunded const& e, instant now) {
  if (std::erase(owed_refunds_, order_tickets{e.order, ticket_mask(e.tickets)}) > 0) {
    return;
  }
  auto const next = demand_left_behind();
  owed_refunds_ = next.others;
  demand(e.order == next.order, "order {} was refunded before order {}", e.order, next.order);
  demand(change_of(e.order) == nullptr, "order {} was refunded, and its change goes on", e.order);
  auto given = ticket_mask{};
  for (auto const i : e.tickets) {
    given |= ticket_bit(i);
  }
  demand(given == next.tickets, "other tickets of order {} were refunded than are not run",
         e.order);
  demand(!destination_of(next, now), "order {} was refunded, and could have been moved", e.order);
}

}  // namespace chepiao::sim
