#include "sales/booking/waitlist/check_wish.h"

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "catalog/fare/refusals.h"
#include "sales/booking/orders/check_passengers.h"
#include "sales/command/product_refusals.h"
#include "sales/live_catalog/itinerary_of.h"
#include "sales/offer/fares.h"
#include "sales/offer/passenger_rules.h"
#include "sales/offer/price_party.h"
#include "sales/offer/sale_terms.h"

namespace chepiao {
namespace {

// A moment may be named instead of a time before getting on; it counts where it comes first.
result<instant> end_of(waiting_limit until, instant boards, waitlist_limits const& limits) {
  if (until.moment != instant{}) {
    return std::min(until.moment, boards - limits.cut_offs.front());
  }
  if (std::ranges::find(limits.cut_offs, until.before) == limits.cut_offs.end()) {
    return refuse(refusal_code::invalid_field, "cut_off");
  }
  return boards - until.before;
}

struct party_fare {
  minor_units public_price{};
  std::vector<minor_units> prices;
  std::vector<waiting_ticket> tickets;
  minor_units discount{};
};

// As an order would be priced now; without a berth, for the dearest.
result<party_fare> fare_of_party(point_of_sale const& at,
                                 leg_place const& place,
                                 buying_party const& people,
                                 product const* fare,
                                 std::optional<seat_position> berth,
                                 leg_field field) {
  auto priced = ticket_prices{};
  for (auto const& who : people.members) {
    auto const standard = TRY(standard_fare(at, place, place.stops, who, berth, field));
    priced.push_back({.who = &who, .leg = &place, .stops = place.stops, .standard = standard});
  }
  if (auto const done = price_party(at, people, {&fare, 1}, priced); !done) {
    auto const& why = done.error();
    return refuse(why.code, why.field == leg_field{0}("product") ? "product" : why.field);
  }
  auto out = party_fare{};
  for (auto const& each : priced) {
    auto ticket = held_ticket{};
    ticket.offer = offer_of_type(at.rules, *each.who);
    record_price(at, each, ticket);
    // A later version may give the fare a contingent, and the request is served all the same.
    if (!ticket.offer->product.code.empty()) ticket.offer.edit().is_outside_contingent = true;
    out.public_price = std::max(out.public_price, ticket.public_price);
    out.prices.push_back(ticket.price);
    out.tickets.push_back({ticket.rules, std::move(ticket.offer)});
    out.discount += each.promo_amount;
  }
  return out;
}

struct berth_kind {
  seat_position position;
  berth_level level;
};
constexpr auto kBerths = std::to_array<berth_kind>({
    {seat_position::lower_berth, berth_level::lower},
    {seat_position::middle_berth, berth_level::middle},
    {seat_position::upper_berth, berth_level::upper},
});

// Nothing where all berths of the class cost the same, or it has none.
result<std::vector<berth_fare>> fares_by_berth(point_of_sale const& at,
                                               leg_place const& place,
                                               buying_party people,
                                               product const& product,
                                               party_fare const& dearest) {
  // The code must not depend on which berths are given.
  auto promo = people.promo != nullptr ? *people.promo : promo_share{};
  promo.minimum_total = {};
  people.promo = people.promo != nullptr ? &promo : nullptr;
  auto out = std::vector<berth_fare>{};
  auto differ = false;
  for (auto const& kind : kBerths) {
    if (std::ranges::count(place.seats->seats, kind.position, &seat::position) == 0) continue;
    auto fare = TRY(fare_of_party(at, place, people, &product, kind.position, {}));
    differ = differ || fare.prices != dearest.prices || fare.public_price != dearest.public_price;
    out.push_back({kind.level, fare.public_price, std::move(fare.prices), std::move(fare.tickets)});
  }
  return differ ? out : std::vector<berth_fare>{};
}

result<void> check_trips(book const& b,
                         selling_rules const& rules,
                         std::span<passenger_ref const> people,
                         leg_place const& leg) {
  for (auto i = std::size_t{0}; i < people.size(); ++i) {
    if (are_trips_used_up(b, rules, people[i], std::span{&leg, 1}, {})) {
      return refuse(refusal_code::student_trips_used_up,
                    "passengers[" + std::to_string(i) + "].type");
    }
  }
  return {};
}

}  // namespace

result<checked_wish> check_wish(book const& b,
                                point_of_sale const& at,
                                wish_request const& wanted,
                                buying_party people,
                                product const& product,
                                waiting_limit until,
                                leg_field field) {
  auto const place =
      TRY(check_leg(b, at, wanted.departure, {wanted.from, wanted.to}, wanted.place_class, field));
  auto const closes_at =
      std::min(TRY(end_of(until, place.departs(), at.rules.limits.waitlist)), sales_end(at, place));
  if (closes_at <= at.now) return refuse(refusal_code::waitlist_closed, field("departure_id"));
  if (seats_needed(people.members) > place.seats->seats.size()) {
    return refuse(refusal_code::too_many_passengers, field("class"));
  }
  TRY(check_trips(b, at.rules, people.members, place));
  auto out = checked_wish{.place = place, .wish = {}};
  auto priced = fare_of_party(at, place, people, &product, std::nullopt, field);
  if (!priced && priced.error().field == "promo_code") {
    out.promo_refusal = priced.error();
    people.promo = nullptr;
    priced = fare_of_party(at, place, people, &product, std::nullopt, field);
  }
  auto fare = TRY(std::move(priced));
  auto berths = TRY(fares_by_berth(at, place, people, product, fare));
  out.wish = {.departure = wanted.departure,
              .place_class = wanted.place_class,
              .from = wanted.from,
              .to = wanted.to,
              .standing = wanted.standing,
              .closes_at = closes_at,
              .prices = std::move(fare.prices),
              .boards_after = static_cast<std::uint8_t>(place.travel_day - place.id.day),
              .rules = fare.tickets.front().rules,
              .public_price = fare.public_price,
              .berths = std::move(berths),
              .leg = leg_of(at.rules.schedule, *place.train, place.id.day, wanted.from, wanted.to),
              .discount = fare.discount,
              .tickets = std::move(fare.tickets)};
  return out;
}

waiting_passenger waiting_passenger_of(selling_rules const& rules,
                                       passenger_ref const& who,
                                       product const& fare) {
  auto offer = offer_of_type(rules, who);
  if (!code_in_rules(*rules.products, fare).empty()) {
    offer.edit().product = fare.name;
    offer.edit().is_outside_contingent = true;
  }
  for (auto const& each : who.extras) {
    auto const& extra = *rules.products->find(each.code, product_kind::extra);
    if (extra.category == extra_category::seat_choice) continue;
    auto& units = offer.edit().extras;
    units.insert(units.end(), each.quantity, sold_extra_of(extra, {}));
  }
  if (who.pass) offer.edit().pass = pass_use{.pass = *who.pass, .name = {}};
  return {who.passenger, who.document, who.type, std::move(offer), who.on_lap};
}

passenger_ref waiting_member(waiting_passenger const& waiting) {
  auto who = passenger_of(waiting);
  who.on_lap = waiting.on_lap;
  for (auto const& unit : waiting.offer->extras) {
    who.extras.push_back({.code = unit.name.code});
  }
  if (waiting.offer->pass) who.pass = waiting.offer->pass->pass;
  return who;
}

minor_units price_of_party(waiting_wish const& wish) {
  return sum_of(wish.prices, std::identity{});
}

}  // namespace chepiao
