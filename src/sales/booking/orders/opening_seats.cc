#include "sales/booking/orders/opening_seats.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "sales/booking/orders/find_stops.h"
#include "sales/command/import_refusals.h"
#include "sales/offer/extra_seats.h"

namespace chepiao {
namespace {

// The seats that the tickets have got so far, on top of the stock.
class seat_claims {
 public:
  bool is_claimed(leg_place const& place, seat_index seat) const {
    auto const found = claims_.find({place.id, place.place_class, seat});
    return found != claims_.end() && std::ranges::any_of(found->second, [&](stretch other) {
             return other.from < place.stops.to && place.stops.from < other.to;
           });
  }
  static bool is_sold(leg_place const& place, seat_index seat) {
    if (place.opened == nullptr) return false;
    auto const& stock = *place.opened->stock;
    return !stock.is_free(stock.class_position(place.place_class).value(), seat, place.stops);
  }
  bool is_free(leg_place const& place, seat_index seat) const {
    return !is_sold(place, seat) && !is_claimed(place, seat);
  }
  void claim(timetable const& schedule, opening_seat& ticket, seat_index seat) {
    auto const& place = ticket.place;
    auto const& printed = place.seats->seats[std::to_underlying(seat)];
    claims_[{place.id, place.place_class, seat}].push_back(place.stops);
    ticket.seat = seat;
    ticket.name = {schedule.formations[place.coaches].coaches[printed.coach].number, printed.label};
  }

 private:
  std::map<std::tuple<departure_id, place_class_id, seat_index>, std::vector<stretch>> claims_;
};

result<seat_index> named_opening_seat(sale const& s,
                                      seat_claims const& claims,
                                      leg_place const& place,
                                      named_seat const& name) {
  auto const seat = s.plans.find(place.coaches, place.place_class, name);
  if (!seat) return refuse(refusal_code::unknown_seat, "seat");
  if (seat_claims::is_sold(place, *seat)) return refuse(refusal_code::seat_taken, "seat");
  if (claims.is_claimed(place, *seat)) return refuse(refusal_code::seat_named_twice, "seat");
  return *seat;
}

// The seats of an extra, such as those at a wheelchair place, go last.
std::optional<seat_index> first_free_seat(sale const& s,
                                          seat_claims const& claims,
                                          leg_place const& place) {
  auto const kept =
      extra_seats(*s.rules.products, s.rules.schedule.formations[place.coaches], *place.seats);
  auto last_resort = std::optional<seat_index>{};
  for (auto i = std::size_t{0}; i < place.seats->seats.size(); ++i) {
    auto const seat = seat_index{static_cast<std::uint16_t>(i)};
    if (!claims.is_free(place, seat)) continue;
    if (std::ranges::find(kept, seat, &extra_seat::seat) == kept.end()) return seat;
    last_resort = seat;
  }
  return last_resort;
}

result<opening_seat> opening_leg(book const& b,
                                 point_of_sale const& at,
                                 opening_ticket const& ticket) {
  auto const stops = current_stretch(at.rules.schedule, ticket.departure, {ticket.from, ticket.to},
                                     ticket.stations);
  auto place =
      TRY(check_leg(b, at, ticket.departure, stops, ticket.place_class, {}, presale_rule::ignored));
  return opening_seat{.place = place, .name = {}};
}

}  // namespace

std::vector<result<opening_seat>> find_opening_seats(book const& b,
                                                     sale const& s,
                                                     std::span<opening_ticket const> tickets,
                                                     instant now) {
  auto const at = operator_sale(s, now);
  auto claims = seat_claims{};
  auto out = std::vector<result<opening_seat>>{};
  auto unseated = std::vector<std::size_t>{};
  out.reserve(tickets.size());
  for (auto const& ticket : tickets) {
    auto& found = out.emplace_back(opening_leg(b, at, ticket));
    if (!found) continue;
    auto const seat = named_opening_seat(s, claims, found->place, ticket.seat);
    if (seat) {
      claims.claim(s.rules.schedule, *found, *seat);
    } else if (ticket.takes_any_seat) {
      unseated.push_back(out.size() - 1);
    } else {
      found = std::unexpected{seat.error()};
    }
  }
  // In the order of boarding, the first free seat wastes none that a longer ride needs.
  std::ranges::stable_sort(unseated, {}, [&](std::size_t i) { return out[i]->place.stops.from; });
  for (auto const i : unseated) {
    if (auto const seat = first_free_seat(s, claims, out[i]->place)) {
      claims.claim(s.rules.schedule, *out[i], *seat);
    } else {
      out[i] = refuse(refusal_code::sold_out, "seat");
    }
  }
  return out;
}

}  // namespace chepiao
