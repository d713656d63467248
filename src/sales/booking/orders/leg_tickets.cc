#include "sales/booking/orders/leg_tickets.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <boost/container/static_vector.hpp>

#include "sales/booking/orders/find_seats.h"
#include "sales/offer/fares.h"
#include "sales/offer/passenger_rules.h"

namespace chepiao {
namespace {

using party_fares = boost::container::static_vector<fare_answer, kPartyMax>;

result<party_fares> fares_of(point_of_sale const& at,
                             leg_place const& place,
                             stretch stops,
                             std::span<passenger_ref const> party,
                             leg_field field) {
  auto fares = party_fares{};
  for (auto const& who : party) {
    fares.push_back(TRY(standard_fare(at, place, stops, who, std::nullopt, field)));
  }
  return fares;
}

place_seekers seekers_of(point_of_sale const& at,
                         leg_place const& place,
                         std::span<passenger_ref const> party,
                         std::uint8_t leg) {
  auto out = place_seekers{.people = 0};
  out.quota = quota_for(at.rules, *place.train, place.id, at.channel, at.now);
  for (auto const& who : party) {
    if (!who.on_lap) {
      out.children[out.people++] = who.type == passenger_type::child;
      out.extras.push_back(extra_with_seats(*at.rules.products, who, leg));
    }
  }
  return out;
}

// Makes the tickets of one leg.
class ticket_maker {
 public:
  ticket_maker(sale const& s, leg_place const& place, std::uint8_t leg)
      : rules_{s.rules},
        place_{place},
        leg_{leg},
        made_up_{s.rules.schedule.formations[place.coaches]} {}

  held_ticket seated(passenger_ref const& who,
                     stretch stops,
                     seat_index seat,
                     fare_answer const& fare) const {
    auto out = without_seat(who, stops, fare, ticket_place::seat);
    auto const& printed = place_.seats->seats[std::to_underlying(seat)];
    out.seat = seat;
    out.coach = made_up_.coaches[printed.coach].number;
    out.label = printed.label;
    return out;
  }

  held_ticket without_seat(passenger_ref const& who,
                           stretch stops,
                           fare_answer const& fare,
                           ticket_place place) const {
    return {.passenger = who.passenger,
            .document = who.document,
            .type = who.type,
            .leg = leg_,
            .departure = place_.id,
            .place_class = place_.seats->place_class,
            .from = stops.from,
            .to = stops.to,
            .seat = {},
            .price = fare.to_pay,
            .coach = {},
            .label = {},
            .place = place,
            .boards_after = static_cast<std::uint8_t>(boarding_days(*place_.train, stops.from)),
            .public_price = fare.public_price,
            .offer = offer_of_type(rules_, who)};
  }

 private:
  selling_rules const& rules_;
  leg_place const& place_;
  std::uint8_t leg_;
  formation const& made_up_;
};

}  // namespace

result<void> add_tickets(sale const& s,
                         point_of_sale const& at,
                         leg_place const& place,
                         std::span<passenger_ref const> party,
                         leg_request const& asked,
                         std::uint8_t leg,
                         leg_field field,
                         std::vector<held_ticket>& tickets) {
  auto fares = TRY(fares_of(at, place, place.stops, party, field));
  auto const parts = TRY(find_seats(s, place, asked, seekers_of(at, place, party, leg), field));
  auto const make = ticket_maker{s, place, leg};
  for (auto const& part : parts) {
    auto const first = part.stops.from == place.stops.from;
    if (parts.size() > 1) {
      fares = TRY(fares_of(at, place, part.stops, party, field));
    }
    auto seated = std::size_t{0};
    for (auto i = std::size_t{0}; i < party.size(); ++i) {
      if (party[i].on_lap && first) {
        tickets.push_back(make.without_seat(party[i], place.stops, fares[i], ticket_place::lap));
      } else if (!party[i].on_lap && seated < part.seats.size()) {
        auto const seat = part.seats[seated++];
        auto const position = place.seats->seats[std::to_underlying(seat)].position;
        if (is_berth(position)) {
          fares[i] = TRY(standard_fare(at, place, part.stops, party[i], position, field));
        }
        tickets.push_back(make.seated(party[i], part.stops, seat, fares[i]));
      } else if (!party[i].on_lap) {
        tickets.push_back(
            make.without_seat(party[i], part.stops, fares[i], ticket_place::standing));
      }
    }
  }
  return {};
}

}  // namespace chepiao
