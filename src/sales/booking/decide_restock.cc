#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "sales/booking/check_leg.h"
#include "sales/booking/check_operation.h"
#include "sales/booking/decide.h"
#include "sales/booking/opening.h"

namespace chepiao {
namespace {

// Tickets of one order whose holders travel together, on one stretch in one class.
struct party_on_board {
  std::uint32_t order = 0;            // slot
  std::vector<std::uint8_t> tickets;  // indices
};

// Whoever takes room on the departure: who bought first comes first.
std::vector<party_on_board> parties_on(book const& b, departure_row const& row) {
  auto slots = row.orders;
  std::ranges::sort(slots, {}, [&](std::uint32_t slot) {
    return b.is_order(slot) ? std::tuple{b.order(slot).created_at(), b.order(slot).id, slot}
                            : std::tuple{instant::max(), order_id{}, slot};
  });
  slots.erase(std::ranges::unique(slots).begin(), slots.end());
  auto out = std::vector<party_on_board>{};
  for (auto const slot : slots) {
    auto const live = b.is_order(slot) && (b.order(slot).status == order_status::reserved ||
                                           b.order(slot).status == order_status::ticketed);
    auto const gone = live ? b.refunded(slot) : 0;
    auto together = std::map<std::tuple<std::uint8_t, stop_index, place_class_id, ticket_place>,
                             party_on_board>{};
    for (auto i = std::size_t{0}; live && i < b.order(slot).tickets; ++i) {
      auto const& t = b.ticket(b.order(slot), i);
      if ((gone >> i & 1U) == 0 && b.departure(t).id == row.id && takes_room(t.place)) {
        auto& party = together[{t.leg, t.from, t.place_class, t.place}];
        party.order = slot;
        party.tickets.push_back(static_cast<std::uint8_t>(i));
      }
    }
    for (auto& [journey, party] : together) {
      out.push_back(std::move(party));
    }
  }
  return out;
}

// Gives everybody a place in the new coaches.
class seating {
 public:
  // `old_coaches` are those that the seats of the tickets speak of.
  seating(book const& b,
          sale const& s,
          departure_row const& row,
          std::uint32_t old_coaches,
          std::uint32_t coaches)
      : book_{b},
        sale_{s},
        row_{row},
        old_coaches_{old_coaches},
        coaches_{coaches},
        made_up_{s.rules.schedule.formations[coaches]},
        stock_{row.id.day, static_cast<std::uint16_t>(row.stops - 1), shapes(s, made_up_)} {}

  // First those whose seats are there by their names, so that as few as possible have to move; then
  // the others, each party side by side or not at all.
  std::vector<departure_restocked::new_place> seat_all() {
    auto others = std::vector<party_on_board>{};
    for (auto& party : parties_on(book_, row_)) {
      if (!keep(party)) {
        others.push_back(std::move(party));
      }
    }
    for (auto const& party : others) {
      find_places(party);
    }
    return std::move(places_);
  }

 private:
  static std::vector<departure_stock::class_shape> shapes(sale const& s, formation const& made_up) {
    auto out = std::vector<departure_stock::class_shape>{};
    for (auto const& c : stock_of(s.rules, made_up)) {
      out.push_back({.place_class = c.place_class, .seats = c.seats, .standing = c.standing});
    }
    return out;
  }

  ticket_row const& ticket(party_on_board const& party, std::size_t i) const {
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
      auto const seat = sale_.plans.find(coaches_, one.place_class, {name.coach, name.label});
      if (!seat || !stock_.is_free(*position, *seat, {one.from, one.to}) ||
          std::ranges::find(seats, *seat) != seats.end()) {
        return false;
      }
      seats.push_back(*seat);
    }
    sit(party, *position, seats);
    return true;
  }

  void find_places(party_on_board const& party) {
    auto const& one = ticket(party, 0);
    auto const position = stock_.class_position(one.place_class);
    auto const way = stretch{one.from, one.to};
    auto const people = party.tickets.size();
    if (position && one.place == ticket_place::standing) {
      if (stock_.stand_free(*position, way) >= people) {
        stock_.take_standing(*position, way, static_cast<std::uint16_t>(people));
        return;  // as before
      }
    } else if (position && people <= kTogetherMax) {
      auto who = chepiao::party{.size = people};
      auto const before = sale_.plans.places(old_coaches_, one.place_class);
      for (auto i = std::size_t{0}; i < people; ++i) {
        auto const& t = ticket(party, i);
        who.needs_company[i] = t.type == passenger_type::child;
        auto const kind = before[std::to_underlying(t.seat)].kind;
        if (is_berth(kind)) {  // a lower one costs more than an upper one
          ++who.wish.kinds[std::to_underlying(kind)];
        }
      }
      auto const found = stock_.choose(
          *position, way, who, sale_.plans.places(coaches_, one.place_class), sale_.rules.policy);
      if (found) {
        sit(party, *position, {found->begin(), found->end()});
        return;
      }
    }
    for (auto const index : party.tickets) {
      places_.push_back({.order = book_.order(party.order).id,
                         .ticket = index,
                         .place = ticket_place::none,
                         .seat = {},
                         .coach = {},
                         .label = {}});
    }
  }

  void sit(party_on_board const& party,
           std::size_t position,
           std::vector<seat_index> const& seats) {
    auto const& of_class = *made_up_.find(ticket(party, 0).place_class);
    for (auto i = std::size_t{0}; i < seats.size(); ++i) {
      auto const& t = ticket(party, i);
      stock_.take(position, seats[i], {t.from, t.to});
      auto const& printed = of_class.seats[std::to_underlying(seats[i])];
      auto const& before = book_.printed(t);
      auto const& coach = made_up_.coaches[printed.coach].number;
      if (seats[i] != t.seat || coach != before.coach || printed.label != before.label) {
        places_.push_back({.order = book_.order(party.order).id,
                           .ticket = party.tickets[i],
                           .place = ticket_place::seat,
                           .seat = seats[i],
                           .coach = coach,
                           .label = printed.label});
      }
    }
  }

  book const& book_;
  sale const& sale_;
  departure_row const& row_;
  std::uint32_t old_coaches_;
  std::uint32_t coaches_;
  formation const& made_up_;
  departure_stock stock_;
  std::vector<departure_restocked::new_place> places_;
};

}  // namespace

result<outcome> decide(book const& b, sale const& s, restock_departure const& asked, instant now) {
  auto there = TRY(check_operation(b, s, asked.departure, asked.replacements, now));
  auto const& schedule = s.rules.schedule;
  auto const* const train = schedule.find(asked.departure.service);
  if (train == nullptr) return refuse(refusal_code::unknown_departure, "departure_id");
  if (there.is_outdated) return refuse(refusal_code::not_on_sale, "departure_id");
  // On the way, some have arrived already, and nobody would know who lost a seat.
  if (schedule.departs_at(*train, asked.departure.day, there.runs_from) <= now) {
    return refuse(refusal_code::departed, "departure_id");
  }
  auto const coaches = schedule.formation_called(asked.formation);
  if (!coaches) return refuse(refusal_code::unknown_formation, "formation");
  // Opened only now, it has the coaches of the timetable.
  auto const* const row = there.events.empty() ? b.find(asked.departure) : nullptr;
  auto const run_now = formation_run(schedule, *train, row);
  if (run_now == coaches) {
    return refuse(refusal_code::same_formation, "formation");
  }
  auto happened = departure_restocked{.departure = asked.departure,
                                      .formation = asked.formation,
                                      .layout = schedule.layout_hash(*train, *coaches),
                                      .classes = stock_of(s.rules, schedule.formations[*coaches]),
                                      .places = {},
                                      .replacements = asked.replacements};
  if (row != nullptr) {
    happened.places = seating{b, s, *row, *run_now, *coaches}.seat_all();
  }
  there.events.emplace_back(std::move(happened));
  return outcome{.events = std::move(there.events), .answer = {}};
}

}  // namespace chepiao
