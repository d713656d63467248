#include "sales/booking/check_wish.h"

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "catalog/fare/refusals.h"
#include "sales/booking/check_passengers.h"
#include "sales/booking/leg_fares.h"
#include "sales/booking/passenger_rules.h"
#include "sales/booking/promo_discount.h"
#include "sales/booking/ticket_pricing.h"
#include "sales/booking/ticket_terms.h"
#include "sales/command/product_refusals.h"
#include "sales/live_catalog/itinerary_of.h"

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
  friend bool operator==(party_fare const&, party_fare const&) = default;
};

// As they would pay now; without a berth, for the dearest.
result<party_fare> fare_of_party(moment_of_sale const& at,
                                 std::vector<passenger_ref> const& people,
                                 product const& product,
                                 std::optional<seat_position> berth) {
  auto out = party_fare{};
  out.prices.reserve(people.size());
  auto const load = load_permille(at.place, at.place.stops);
  for (auto const& who : people) {
    auto const fare = TRY(leg_fare(at, at.place.stops, who, load, berth));
    out.public_price = fare.public_price;
    out.prices.push_back(product_price(product, at.rules.prices, fare.to_pay));
    if (out.prices.back() > ticket_row::kPriceMax) {
      return refuse(refusal_code::no_fare, at.field("class"));
    }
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
result<std::vector<berth_fare>> fares_by_berth(moment_of_sale const& at,
                                               std::vector<passenger_ref> const& people,
                                               product const& product,
                                               party_fare const& dearest) {
  auto out = std::vector<berth_fare>{};
  auto differ = false;
  for (auto const& kind : kBerths) {
    if (std::ranges::find(at.place.seats->seats, kind.position, &seat::position) ==
        at.place.seats->seats.end()) {
      continue;
    }
    auto fare = TRY(fare_of_party(at, people, product, kind.position));
    differ = differ || fare != dearest;
    out.push_back(
        {.level = kind.level, .public_price = fare.public_price, .prices = std::move(fare.prices)});
  }
  return differ ? out : std::vector<berth_fare>{};
}

result<void> check_trips(book const& b,
                         sale const& s,
                         std::vector<passenger_ref> const& people,
                         leg_place const& leg) {
  for (auto i = std::size_t{0}; i < people.size(); ++i) {
    if (are_trips_used_up(b, s.rules, people[i], std::span{&leg, 1}, {})) {
      return refuse(refusal_code::student_trips_used_up,
                    "passengers[" + std::to_string(i) + "].type");
    }
  }
  return {};
}

}  // namespace

result<checked_wish> check_wish(book const& b,
                                sale const& s,
                                wish_request const& wanted,
                                std::vector<passenger_ref> const& people,
                                product const& product,
                                waiting_limit until,
                                instant now,
                                leg_field field) {
  auto const& limits = s.rules.limits.waitlist;
  auto const place = TRY(
      check_leg(b, s, wanted.departure, {wanted.from, wanted.to}, wanted.place_class, now, field));
  auto const boards = s.rules.schedule.departs_at(*place.train, wanted.departure.day, wanted.from);
  auto const closes_at = TRY(end_of(until, boards, limits));
  if (closes_at <= now) return refuse(refusal_code::waitlist_closed, field("departure_id"));
  if (people.size() > place.seats->seats.size()) {
    return refuse(refusal_code::too_many_passengers, field("class"));
  }
  TRY(check_trips(b, s, people, place));
  for (auto const& who : people) {
    if (!is_offered(product, ride_of(s.rules.schedule, place),
                    {s.rules.schedule.today(now),
                     boarding_day(*place.train, place.id, place.stops.from),
                     channel_name(sales_channel::web), type_code(who.type, who.category)})) {
      return refuse(refusal_code::product_not_offered, "product");
    }
  }
  // As in an order, rule sets know only the fares that the operator has defined.
  auto const is_defined = product.name.code != kStandardFare || s.rules.products->has_own_default;
  auto const terms = terms_of(s.rules, place, now, is_defined ? product.name.code : "");
  auto const sale = moment_of_sale{.rules = s.rules, .place = place, .now = now, .field = field};
  auto fare = TRY(fare_of_party(sale, people, product, std::nullopt));
  auto berths = TRY(fares_by_berth(sale, people, product, fare));
  return checked_wish{.place = place,
                      .wish = {.departure = wanted.departure,
                               .place_class = wanted.place_class,
                               .from = wanted.from,
                               .to = wanted.to,
                               .standing = wanted.standing,
                               .closes_at = closes_at,
                               .prices = std::move(fare.prices),
                               .boards_after = terms.boards_after,
                               .rules = terms.rules,
                               .public_price = fare.public_price,
                               .berths = std::move(berths),
                               .leg = leg_of(s.rules.schedule, *place.train, wanted.departure.day,
                                             wanted.from, wanted.to)}};
}

// Every berth gets the same amounts off, so that the discount does not depend on which is given.
result<void> apply_promo(promo_terms const& terms, currency money, waiting_wish& wish) {
  auto cheapest = std::vector<held_ticket>(wish.prices.size());
  for (auto i = std::size_t{0}; i < cheapest.size(); ++i) {
    cheapest[i].departure = wish.departure;
    cheapest[i].boards_after = wish.boards_after;
    cheapest[i].price = wish.prices[i];
    for (auto const& berth : wish.berths) {
      cheapest[i].price = std::min(cheapest[i].price, berth.prices[i]);
    }
  }
  wish.discount = TRY(discount_on(terms, cheapest, money));
  auto reduced = cheapest;
  spread_discount(wish.discount, reduced);
  for (auto i = std::size_t{0}; i < cheapest.size(); ++i) {
    auto const off = cheapest[i].price - reduced[i].price;
    wish.prices[i] = wish.prices[i] - off;
    for (auto& berth : wish.berths) {
      berth.prices[i] = berth.prices[i] - off;
    }
  }
  return {};
}

minor_units price_of_party(waiting_wish const& wish) {
  auto sum = minor_units{};
  for (auto const price : wish.prices) {
    sum += price;
  }
  return sum;
}

}  // namespace chepiao
