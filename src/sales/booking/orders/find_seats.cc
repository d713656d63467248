#include "sales/booking/orders/find_seats.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "platform/base/check.h"
#include "sales/booking/orders/opening.h"
#include "sales/offer/fares.h"

namespace chepiao {
namespace {

bool is_free(leg_place const& place, seat_index seat) {
  if (place.opened == nullptr) {
    return true;
  }
  auto const position = place.opened->stock->class_position(place.seats->place_class);
  CHECK(position.has_value());
  return place.opened->stock->is_free(*position, seat, place.stops);
}

result<chosen_seats> find_named(sale const& s,
                                leg_place const& place,
                                std::vector<named_seat> const& names,
                                leg_field field) {
  auto seats = chosen_seats{};
  for (auto i = std::size_t{0}; i < names.size(); ++i) {
    auto const name = [&] { return field("seats[") + std::to_string(i) + "]"; };
    auto const seat = s.plans.find(place.coaches, place.seats->place_class, names[i]);
    if (!seat) return refuse(refusal_code::unknown_seat, name());
    if (std::ranges::find(seats, *seat) != seats.end() || !is_free(place, *seat)) {
      return refuse(refusal_code::seat_taken, name());
    }
    seats.push_back(*seat);
  }
  return seats;
}

// The class as it is before anybody held from the departure.
departure_stock untouched(sale const& s, leg_place const& place) {
  auto const shape =
      departure_stock::class_shape{.place_class = place.seats->place_class,
                                   .seats = static_cast<std::uint16_t>(place.seats->seats.size()),
                                   .standing = standing_places(s.rules, *place.seats)};
  return {place.id.day, place.train->segments(), std::span{&shape, 1}};
}

leg_parts one_part(stretch stops, chosen_seats seats) {
  auto parts = leg_parts{};
  parts.push_back({.stops = stops, .seats = std::move(seats)});
  return parts;
}

// Looks for places of one class of one departure.
class search {
 public:
  search(sale const& s,
         leg_place const& place,
         leg_request const& asked,
         departure_stock const& stock)
      : sale_{s}, place_{place}, asked_{asked}, stock_{stock} {
    auto const ride = ride_of(s.rules.schedule, place);
    auto const& vehicle = s.rules.schedule.formations[place.coaches];
    kept_ = extra_seats(*s.rules.products, vehicle, *place.seats, &ride);
    auto const position = stock.class_position(place.seats->place_class);
    CHECK(position.has_value());
    position_ = *position;
  }

  // How many of them may have seats there now.
  std::size_t admitted(stretch stops, place_seekers const& who) const {
    if (who.quota.policy == nullptr) {
      return stock_.count_free(position_, stops);
    }
    auto request = who.quota.sale;
    request.stops = stops;
    return admitted_count(*who.quota.policy, stock_, position_, request);
  }

  result<void> admit(stretch stops, place_seekers const& who) const {
    if (who.quota.policy == nullptr || admitted(stops, who) >= who.people) {
      return {};
    }
    return stock_.count_free(position_, stops) < who.people ? refuse(refusal_code::sold_out)
                                                            : refuse(refusal_code::not_admitted);
  }

  result<chosen_seats> seats(stretch stops, place_seekers const& who) const {
    TRY(admit(stops, who));
    auto const people =
        party{.size = who.people, .wish = asked_.wish, .needs_company = who.children};
    return chooser(stops, who).choose(people);
  }

  result<leg_parts> named(place_seekers const& who, leg_field field) const {
    auto const seats = TRY(find_named(sale_, place_, asked_.seats, field));
    auto const allowed = admit(place_.stops, who);
    if (!allowed) return refuse(allowed.error().code, field("class"));
    auto const own = chooser(place_.stops, who).assign(seats);
    if (!own) return refuse(own.error().code, field("seats"));
    return one_part(place_.stops, *own);
  }

  // Nothing when it takes more parts than are asked for.
  result<leg_parts> relay(place_seekers const& who) const {
    auto parts = leg_parts{};
    auto const cuts = relay_split(stock_view{stock_, position_}, place_.stops,
                                  {.people = who.people, .parts_max = asked_.relay_parts_max});
    for (auto const& cut : cuts) {
      parts.push_back({.stops = cut, .seats = TRY(seats(cut, who))});
    }
    return parts;
  }

  // The first get the seats that are left, the others stand.
  result<leg_parts> mixed(place_seekers const& who) const {
    auto const seated = std::min<std::size_t>(admitted(place_.stops, who), who.people);
    if (stock_.stand_free(position_, place_.stops) < who.people - seated) {
      return refuse(refusal_code::sold_out);
    }
    if (seated == 0) {
      return one_part(place_.stops, {});
    }
    auto first = who;
    first.people = seated;
    for (auto i = seated; i < kPartyMax; ++i) {
      first.children.reset(i);
    }
    return one_part(place_.stops, TRY(seats(place_.stops, first)));
  }

  result<leg_parts> standing(place_seekers const& who) const {
    if (stock_.stand_free(position_, place_.stops) < who.people) {
      return refuse(refusal_code::sold_out);
    }
    return one_part(place_.stops, {});
  }

  result<leg_parts> any(place_seekers const& who) const {
    if (asked_.standing == standing_choice::only) {
      return standing(who);
    }
    auto all_the_way = seats(place_.stops, who);
    if (all_the_way) {
      return one_part(place_.stops, *std::move(all_the_way));
    }
    if (all_the_way.error().code != refusal_code::sold_out) {
      return std::unexpected{std::move(all_the_way).error()};
    }
    if (asked_.relay_parts_max > 1) {
      auto parts = TRY(relay(who));
      if (!parts.empty()) {
        return parts;
      }
    }
    return asked_.standing == standing_choice::if_no_seat
               ? mixed(who)
               : result<leg_parts>{refuse(refusal_code::sold_out)};
  }

 private:
  seat_chooser chooser(stretch stops, place_seekers const& who) const {
    return {.stock = stock_,
            .position = position_,
            .stops = stops,
            .places = sale_.plans.places(place_.coaches, place_.seats->place_class),
            .policy = sale_.rules.policy,
            .kept = kept_,
            .holders = {who.extras.data(), who.extras.size()}};
  }

  sale const& sale_;
  leg_place const& place_;
  leg_request const& asked_;
  departure_stock const& stock_;
  std::vector<extra_seat> kept_;
  std::size_t position_ = 0;
};

}  // namespace

result<leg_parts> find_seats(sale const& s,
                             leg_place const& place,
                             leg_request const& asked,
                             place_seekers const& who,
                             leg_field field) {
  if (!asked.seats.empty()) {
    if (asked.seats.size() != who.people) {
      return refuse(refusal_code::invalid_field, field("seats"));
    }
    return place.opened != nullptr ? search{s, place, asked, *place.opened->stock}.named(who, field)
                                   : search{s, place, asked, untouched(s, place)}.named(who, field);
  }
  auto found = place.opened != nullptr ? search{s, place, asked, *place.opened->stock}.any(who)
                                       : search{s, place, asked, untouched(s, place)}.any(who);
  if (!found) return refuse(found.error().code, field("class"));
  return found;
}

}  // namespace chepiao
