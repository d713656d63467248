#include <algorithm>
#include <map>
#include <tuple>

#include "sim/demand.h"
#include "sim/model.h"

// Other coaches for a departure, by the plain rule: whose seats are there by their names keeps
// them; then, in the order of purchase, each party gets seats of its class as long as there are
// enough for all of it, or none of them has one.

namespace chepiao::sim {
namespace {

std::uint32_t line_called(std::string const& name) {
  auto line = std::uint32_t{0};
  while (line < kLines && railway::name(line) != name) {
    ++line;
  }
  return line;
}

}  // namespace

std::optional<refusal_id> model::refusal_of(restock_departure const& asked, instant now) const {
  if (auto const no = refusal_of_operation(asked.departure, asked.replacements, now)) {
    return no;
  }
  auto const last = std::to_underlying(part_run(asked.departure).second);
  if (railway_->arrives(asked.departure, last) <= now) {
    return refusal_code::departed;
  }
  auto const line = line_called(asked.formation);
  if (line == kLines) {
    return refusal_code::unknown_formation;
  }
  return line == grid_.coaches(asked.departure) ? std::optional{refusal_code::same_formation}
                                                : std::nullopt;
}

std::vector<model::riders> model::riders_of(departure_id id) const {
  auto buyers = std::vector<std::pair<instant, order_id>>{};
  for (auto const& [order, o] : orders_) {
    if (o.status == order_status::reserved || o.status == order_status::ticketed) {
      buyers.emplace_back(o.created_at, order);
    }
  }
  std::ranges::sort(buyers);
  auto out = std::vector<riders>{};
  for (auto const& [at, order] : buyers) {
    auto const& o = orders_.at(order);
    auto parties = std::map<std::tuple<int, stop_index, place_class_id, ticket_place>, riders>{};
    for (auto i = std::size_t{0}; i < o.tickets.size(); ++i) {
      auto const& t = o.tickets[i];
      auto const rides = t.place == ticket_place::seat || t.place == ticket_place::standing;
      if (!o.refunded.has(i) && t.departure == id && rides) {
        auto& party = parties[{t.leg, t.from, t.place_class, t.place}];
        party.order = order;
        party.tickets.push_back(i);
      }
    }
    for (auto& [key, party] : parties) {
      out.push_back(std::move(party));
    }
  }
  return out;
}

// As the tickets say now: all of them, or none.
void model::seat(riders const& party) {
  auto const& o = orders_.at(party.order);
  auto const lost = o.tickets[party.tickets.front()].place == ticket_place::none;
  for (auto const i : party.tickets) {
    demand((o.tickets[i].place == ticket_place::none) == lost, "a party of order {} is torn apart",
           party.order);
    grid_.take(o.tickets[i]);  // nothing for who has no place
  }
}

void model::happen(departure_restocked const& e, instant) {
  demand(opened_.contains(e.departure), "departure {} got coaches, though not open", e.departure);
  auto const line = line_called(e.formation);
  demand(line < kLines && line != grid_.coaches(e.departure), "no other coaches");
  auto const parties = riders_of(e.departure);
  auto before = std::map<order_id, order_view>{};
  for (auto const& party : parties) {
    before.emplace(party.order, orders_.at(party.order));
  }
  for (auto const& to : e.places) {
    auto& t = order(to.order).tickets.at(to.ticket);
    demand(t.departure == e.departure && (to.place == t.place || to.place == ticket_place::none),
           "another kind of place for order {}", to.order);
    t.place = to.place;
    t.seat = to.seat;
    t.coach = to.coach;
    t.label = to.label;
  }
  grid_.restock(e.departure, line);
  std::erase_if(standing_caps_, [&](auto const& one) { return one.first.first == e.departure; });
  for (auto const& c : e.classes) {
    demand(c.seats == grid_.seats(e.departure, c.place_class), "another number of seats");
    demand(c.standing == standing(e.departure, c.place_class, 0, 1), "another number may stand");
    standing_caps_[{e.departure, c.place_class}] = c.standing;
  }
  // The same names are the same seats in all coaches of this railway: those that are long enough.
  auto const keeps = [&](riders const& party) {
    return std::ranges::all_of(party.tickets, [&](std::size_t i) {
      auto const& t = before.at(party.order).tickets[i];
      return t.place == ticket_place::seat &&
             railway::has_seat(line, t.place_class, t.coach, t.label);
    });
  };
  for (auto const& party : parties) {
    if (keeps(party)) {
      for (auto const i : party.tickets) {
        auto const& was = before.at(party.order).tickets[i];
        auto const& now = orders_.at(party.order).tickets[i];
        demand(now.coach == was.coach && now.label == was.label, "order {} had to move for nothing",
               party.order);
      }
      seat(party);
    }
  }
  for (auto const& party : parties) {
    if (!keeps(party)) {
      auto const& o = before.at(party.order);
      auto const& one = o.tickets[party.tickets.front()];
      auto const from = std::to_underlying(one.from);
      auto const to = std::to_underlying(one.to);
      auto const room = one.place == ticket_place::standing
                            ? standing(e.departure, one.place_class, from, to)
                            : grid_.free(e.departure, one.place_class, from, to);
      auto const lost =
          orders_.at(party.order).tickets[party.tickets.front()].place == ticket_place::none;
      demand(lost == (room < party.tickets.size()), "order {} {}", party.order,
             lost ? "lost its places, and there are some" : "has places that are not there");
      seat(party);
    }
  }
  disrupted_[e.departure] = e.replacements;
  look_at(e.departure);
}

}  // namespace chepiao::sim
