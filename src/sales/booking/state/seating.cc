#include "sales/booking/state/seating.h"

#include <algorithm>
#include <bit>
#include <cstdint>
#include <functional>
#include <iterator>
#include <map>
#include <ranges>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "catalog/fare/seat_names.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/offer/extra_seats.h"

namespace chepiao {
namespace {

// Tickets of one order whose holders travel together, on one stretch in one class.
struct party_on_board {
  std::uint32_t order = 0;            // slot
  std::vector<std::uint8_t> tickets;  // indices
  stretch stops;
  bool is_checked_in = false;  // any of them
};

enum class seating_order : std::uint8_t {
  fewest_moves,    // first those whose seats are there by their names
  on_board_first,  // those who have checked in, then those whose stop is passed; the absent last
};

// Whoever takes room on the departure: who bought first comes first.
std::vector<party_on_board> parties_of(book const& b, std::vector<ticket_to_seat> const& tickets) {
  auto together = std::map<std::tuple<instant, order_id, std::uint8_t, stop_index, stop_index,
                                      place_class_id, ticket_place>,
                           party_on_board>{};
  for (auto const& [ticket, stops] : tickets) {
    auto const& o = b.order(ticket.order);
    auto const& t = b.ticket(o, ticket.index);
    if (takes_room(t.place) && !t.borrows_place) {
      auto& party =
          together[{o.created_at(), o.id, t.leg, stops.from, stops.to, t.place_class, t.place}];
      party.order = ticket.order;
      party.tickets.push_back(ticket.index);
      party.stops = stops;
      party.is_checked_in = party.is_checked_in || t.checked_in;
    }
  }
  auto const parties = together | std::views::values;
  return {parties.begin(), parties.end()};
}

// A formation that has left the timetable is judged by its classes and the seats in use.
bool had_one_coach(book const& b,
                   sale const& s,
                   new_coaches const& coaches,
                   std::vector<ticket_to_seat> const& tickets,
                   std::vector<seat_block> const& blocks) {
  if (coaches.old_formation) {
    return s.rules.schedule.formations[*coaches.old_formation].coaches.size() == 1;
  }
  auto const& replacement = s.rules.schedule.formations[coaches.formation];
  for (auto i = std::size_t{0}; i < coaches.old_stock.classes(); ++i) {
    if (replacement.find(coaches.old_stock.class_at(i)) == nullptr) return false;
  }
  auto used = std::set<std::string_view>{};
  for (auto const& each : tickets) {
    auto const t = b.ticket(b.order(each.ticket.order), each.ticket.index);
    if (t.place == ticket_place::seat) used.emplace(b.printed(t).coach);
  }
  for (auto const& each : blocks) used.emplace(each.coach);
  return used.size() <= 1;
}

// Gives everybody a place in the new coaches.
class seating {
 public:
  seating(book const& b, sale const& s, new_coaches const& coaches, bool was_one_coach)
      : book_{b},
        sale_{s},
        old_coaches_{coaches.old_formation},
        coaches_{coaches.formation},
        from_{coaches.from},
        absent_{coaches.absent},
        made_up_{s.rules.schedule.formations[coaches.formation]},
        is_one_coach_{was_one_coach && made_up_.coaches.size() == 1},
        stock_{service_day{}, coaches.segments, shapes(coaches)} {}

  new_seating seat_all(std::vector<ticket_to_seat> const& tickets,
                       std::vector<seat_block> const& blocks,
                       seating_order order) {
    auto parties = parties_of(book_, tickets);
    auto const is_over = [&](party_on_board const& party) { return party.stops.to <= from_; };
    auto arrived = std::vector<party_on_board>{};
    std::ranges::copy_if(parties, std::back_inserter(arrived), is_over);
    std::erase_if(parties, [&](party_on_board const& each) {
      return is_over(each) || (order == seating_order::fewest_moves && keep(each));
    });
    for (auto const& block : blocks) keep(block);
    // Otherwise an extra's seats could go to others as the last free ones.
    std::ranges::stable_partition(parties, [&](party_on_board const& party) {
      return std::ranges::any_of(holders_in(party), std::identity{});
    });
    if (order == seating_order::on_board_first) {
      std::ranges::stable_sort(parties, std::greater{}, [&](party_on_board const& party) {
        auto const is_expected = std::ranges::count(absent_, book_.order(party.order).id) == 0;
        return std::tuple{party.is_checked_in, is_expected, party.stops.from < from_};
      });
    }
    for (auto const& party : parties) {
      if (order == seating_order::fewest_moves || !keep(party)) find_places(party);
    }
    for (auto const& party : arrived) {
      if (!keep(party)) give_up_places(party, ticket_place::vacated);
    }
    free_displaced_of_fees(tickets);
    return std::move(out_);
  }

 private:
  static std::vector<departure_stock::class_shape> shapes(new_coaches const& coaches) {
    auto out = std::vector<departure_stock::class_shape>{};
    out.reserve(coaches.classes.size());
    for (auto const& c : coaches.classes) {
      out.push_back({.place_class = c.place_class, .seats = c.seats, .standing = c.standing});
    }
    return out;
  }

  // What the new vehicle calls that coach: "1" may be "01", and the only coach may have any name.
  std::string coach_now(std::string const& old) const {
    auto out = old;
    for (auto const& each : made_up_.coaches) {
      if (each.number == old) return old;
      if (is_one_coach_ || is_same_number(each.number, old)) out = each.number;
    }
    return out;
  }

  // The seat with that name may belong to another class now.
  void keep(seat_block const& block) {
    auto const coach = coach_now(block.coach);
    for (auto position = std::size_t{0}; position < stock_.classes(); ++position) {
      auto const place_class = stock_.class_at(position);
      if (auto const seat = sale_.plans.find(coaches_, place_class, {coach, block.label})) {
        auto moved_block = block;
        moved_block.place_class = place_class;
        moved_block.seat = *seat;
        moved_block.coach = coach;
        block_where_free(position, moved_block);
        return;
      }
    }
  }

  void block_where_free(std::size_t position, seat_block const& block) {
    auto continues = false;
    for (auto at = std::to_underlying(block.from); at < std::to_underlying(block.to); ++at) {
      auto const segment = stretch{stop_index{at}, stop_index{static_cast<std::uint16_t>(at + 1)}};
      auto const is_free = stock_.is_free(position, block.seat, segment);
      if (is_free) {
        stock_.take(position, block.seat, segment);
        if (!continues) {
          out_.blocks.emplace_back(block).from = segment.from;
        }
        out_.blocks.back().to = segment.to;
      }
      continues = is_free;
    }
  }

  ticket_row ticket(party_on_board const& party, std::size_t i) const {
    return book_.ticket(book_.order(party.order), party.tickets[i]);
  }

  bool keep(party_on_board const& party) {
    auto const& one = ticket(party, 0);
    auto const position = stock_.class_position(one.place_class);
    if (!position || one.place != ticket_place::seat) {
      return false;
    }
    auto seats = std::vector<seat_index>{};
    for (auto i = std::size_t{0}; i < party.tickets.size(); ++i) {
      auto const& name = book_.printed(ticket(party, i));
      auto const seat =
          sale_.plans.find(coaches_, one.place_class, {coach_now(name.coach), name.label});
      if (!seat || !stock_.is_free(*position, *seat, party.stops) ||
          std::ranges::find(seats, *seat) != seats.end()) {
        return false;
      }
      seats.push_back(*seat);
    }
    sit(party, *position, seats);
    return true;
  }

  std::vector<product const*> holders_in(party_on_board const& party) const {
    auto out = std::vector<product const*>{};
    for (auto i = std::size_t{0}; i < party.tickets.size(); ++i) {
      out.push_back(extra_with_seats(products_, *book_.offer(ticket(party, i))));
    }
    return out;
  }

  void find_places(party_on_board const& party) {
    auto const& one = ticket(party, 0);
    auto const position = stock_.class_position(one.place_class);
    auto const way = party.stops;
    auto const people = party.tickets.size();
    if (position && one.place == ticket_place::standing) {
      if (stock_.stand_free(*position, way) >= people) {
        stock_.take_standing(*position, way, static_cast<std::uint16_t>(people));
        return;  // as before
      }
    } else if (position && people <= kPartyMax) {
      auto who = chepiao::party{.size = people};
      auto const before = old_coaches_ ? sale_.plans.places(*old_coaches_, one.place_class)
                                       : std::span<seat_place const>{};
      for (auto i = std::size_t{0}; i < people; ++i) {
        auto const& t = ticket(party, i);
        who.needs_company[i] = t.type == passenger_type::child;
        auto const kind =
            before.empty() ? place_kind::other : before[std::to_underlying(t.seat)].kind;
        if (is_berth(kind)) {  // a lower one costs more than an upper one
          ++who.wish.kinds[std::to_underlying(kind)];
        }
      }
      auto const kept = extra_seats(products_, made_up_, *made_up_.find(one.place_class));
      auto const places = sale_.plans.places(coaches_, one.place_class);
      auto const own = holders_in(party);
      auto const on = seat_chooser{stock_, *position, way, places, sale_.rules.policy, kept, own};
      if (auto const found = on.choose(who)) {
        sit(party, *position, {found->begin(), found->end()});
        for (auto i = std::size_t{0}; i < people; ++i) {
          auto const at = std::ranges::find(kept, (*found)[i], &extra_seat::seat);
          auto const is_away = own[i] != nullptr && (at == kept.end() || at->extra != own[i]);
          if (is_away) displaced_.insert(booking_id(book_, party.order));
        }
        return;
      }
    }
    give_up_places(party, ticket_place::none);
  }

  // A ticket goes on naming the seat in which its passenger has travelled.
  void give_up_places(party_on_board const& party, ticket_place place) {
    for (auto i = std::size_t{0}; i < party.tickets.size(); ++i) {
      auto const name =
          party.stops.from < from_ ? book_.printed(ticket(party, i)) : printed_seats::names{};
      out_.places.push_back({.order = book_.order(party.order).id,
                             .ticket = party.tickets[i],
                             .place = place,
                             .seat = {},
                             .coach = name.coach,
                             .label = name.label});
    }
  }

  // A change may have left their party in several orders.
  void free_displaced_of_fees(std::vector<ticket_to_seat> const& tickets) {
    for (auto const& [ticket, stops] : tickets) {
      if (displaced_.empty() || !displaced_.contains(booking_id(book_, ticket.order))) continue;
      auto const order = book_.order(ticket.order).id;
      if (out_.rights.empty() || out_.rights.back().order != order) {
        out_.rights.push_back({order, order_change::schedule_changed, {}, {}, /*notifies=*/false});
      }
      out_.rights.back().tickets.push_back(ticket.index);
      out_.rights.back().fee_free.push_back(ticket.index);
    }
  }

  void sit(party_on_board const& party,
           std::size_t position,
           std::vector<seat_index> const& seats) {
    auto const& of_class = *made_up_.find(ticket(party, 0).place_class);
    for (auto i = std::size_t{0}; i < seats.size(); ++i) {
      auto const& t = ticket(party, i);
      stock_.take(position, seats[i], party.stops);
      auto const& printed = of_class.seats[std::to_underlying(seats[i])];
      auto const& before = book_.printed(t);
      auto const& coach = made_up_.coaches[printed.coach].number;
      if (seats[i] != t.seat || coach != before.coach || printed.label != before.label) {
        out_.places.push_back({.order = book_.order(party.order).id,
                               .ticket = party.tickets[i],
                               .place = ticket_place::seat,
                               .seat = seats[i],
                               .coach = coach,
                               .label = printed.label,
                               .former_coach = coach_now(before.coach),
                               .former_label = before.label});
      }
    }
  }

  book const& book_;
  sale const& sale_;
  product_book const& products_ = *sale_.rules.products;
  std::optional<std::uint32_t> old_coaches_;
  std::uint32_t coaches_;
  stop_index from_;
  std::span<order_id const> absent_;
  formation const& made_up_;
  bool is_one_coach_;  // before and after
  departure_stock stock_;
  new_seating out_;
  std::set<order_id> displaced_;  // bookings in which somebody is moved off their extra's seats
};

// The ticket of a pending change of extras goes where the ticket goes whose place it borrows.
void add_borrowers(book const& b, std::vector<departure_restocked::new_place>& places) {
  for (auto i = std::size_t{0}, lenders = places.size(); i < lenders; ++i) {
    auto place = places[i];
    auto const changing = b.changes().changing_tickets(place.order);
    if (!changing.has(place.ticket)) {
      continue;
    }
    if (auto const slot = b.changes().changing_to(place.order); b.supplement(slot).keeps_places) {
      place.order = b.order(slot).id;
      place.ticket =
          static_cast<std::uint8_t>((changing & ticket_mask::first(place.ticket)).count());
      places.push_back(std::move(place));
    }
  }
}

}  // namespace

new_seating reseat(book const& b,
                   sale const& s,
                   new_coaches const& coaches,
                   std::vector<ticket_to_seat> const& tickets,
                   std::vector<seat_block> const& blocks) {
  auto const was_one_coach = had_one_coach(b, s, coaches, tickets, blocks);
  auto const seat_all = [&](seating_order order) {
    return seating{b, s, coaches, was_one_coach}.seat_all(tickets, blocks, order);
  };
  auto out = seat_all(seating_order::fewest_moves);
  // By the roadside, the number of a seat must not decide who is left behind.
  if (coaches.from != stop_index{} &&
      std::ranges::count(out.places, ticket_place::none, &departure_restocked::new_place::place) >
          0) {
    out = seat_all(seating_order::on_board_first);
  }
  add_borrowers(b, out.places);
  return out;
}

}  // namespace chepiao
