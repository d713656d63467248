#include "sim/catalog/price_check.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <set>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/demand.h"

namespace chepiao::sim::catalog {
namespace {

std::int64_t full_fare(plan const& p, held_ticket const& t) {
  auto const fare = p.minor_per_segment * (std::to_underlying(t.to) - std::to_underlying(t.from));
  return t.place == ticket_place::lap ? 0 : t.type == passenger_type::child ? fare / 2 : fare;
}

std::int64_t promo_of(held_ticket const& t) {
  return t.offer->promo ? count(t.offer->promo->amount) : 0;
}

// Of a code that takes off an amount.
std::int64_t share_of_amount(held_ticket const& t) {
  return t.offer->promo ? count(t.offer->promo->amount + t.offer->promo->unused) : 0;
}

// The only other discount on this railway: what an earlier free change has spared its passenger.
std::int64_t kept_of(held_ticket const& t) {
  auto sum = std::int64_t{0};
  for (auto const& each : t.offer->discounts) {
    demand(each.kind == discount_kind::kept, "a ticket has a discount that is not on offer");
    sum += count(each.amount);
  }
  return sum;
}

std::int64_t charged_fare(held_ticket const& t) {
  return count(t.price) + promo_of(t) + kept_of(t);
}

bool is_covered(promo_terms const& terms, held_ticket const& t) {
  return !terms.last_travel_day || t.departure.day + t.boards_after <= *terms.last_travel_day;
}

promo_terms promo_of_booking(sales_state const& sales, order_id id) {
  auto const& use = sales.orders.at(sales.orders.at(id).booking).promo;
  return use ? sales.promo_codes.at(use->code) : promo_terms{};
}

void check_hold(model const& expected, order_reserved const& e) {
  auto const terms = promo_of_booking(expected.state(), e.order);
  auto fares = std::int64_t{0};
  auto given = std::int64_t{0};
  for (auto const& t : e.tickets) {
    demand(
        count(t.price) + promo_of(t) == full_fare(expected.in_force(), t) && is_covered(terms, t),
        "{} does not cost the fare in force", e.order);
    fares += charged_fare(t);
    given += promo_of(t);
  }
  auto const due =
      std::min((fares * terms.percent_off + 50) / 100 + count(terms.amount_off), fares);
  demand(given == due, "{} has a discount of {} instead of {}", e.order, given, due);
  for (auto const& t : e.tickets) {
    // Less than a cent from its exact share.
    demand(std::abs(promo_of(t) * fares - due * charged_fare(t)) < std::max(fares, std::int64_t{1}),
           "a ticket of {} has {} of its discount", e.order, promo_of(t));
  }
}

// What one passenger gives up in a change.
struct old_journey {
  std::vector<modelled_ticket const*> tickets;
  std::set<std::tuple<station_id, station_id, place_class_id>> legs;
  place_class_id main_class{};
  milliseconds riding_time{};
  std::int64_t fee = 0;  // unless it is free

  std::int64_t sum(std::int64_t (*amount)(held_ticket const&)) const {
    auto out = std::int64_t{0};
    for (auto const* const t : tickets) {
      out += amount(t->held);
    }
    return out;
  }
};

old_journey given_up(sales_state const& sales,
                     passenger_trip const& trip,
                     ticket_set const& replaced) {
  auto out = old_journey{};
  auto longest = milliseconds::min();
  for (auto const& leg : trip.legs) {
    if (!leg.is_among(replaced)) continue;
    auto credit = std::int64_t{0};
    for (auto const i : ticket_indices(leg.held.tickets)) {
      auto const& t = *out.tickets.emplace_back(&sales.ticket({leg.held.order, i}));
      out.legs.emplace(leg.from, leg.to, t.held.place_class);
      if (leg.sold_arrives - leg.sold_departs > longest) {
        longest = leg.sold_arrives - leg.sold_departs;
        out.main_class = t.held.place_class;
      }
      credit += t.is_live ? count(t.held.price) : 0;
    }
    out.riding_time += leg.sold_arrives - leg.sold_departs;
    out.fee += credit * kChangePercent / 100;
  }
  return out;
}

// A route with changes that rides far longer, or stops at one of its own ends on the way.
bool is_detour(sales_state const& sales,
               old_journey const& old,
               std::span<modelled_ticket const> route) {
  auto riding_time = milliseconds{};
  auto starts = 0;
  auto ends = 0;
  for (auto const& t : route) {
    riding_time += t.sold.to.at - t.sold.from.at;
    auto const& train = sales.runs[t.run].train;
    for (auto i = std::size_t{std::to_underlying(t.held.from)}; i <= std::to_underlying(t.held.to);
         ++i) {
      starts +=
          train.boards(i) && train.stops[i].station == route.front().sold.from.station.id ? 1 : 0;
      ends += train.alights(i) && train.stops[i].station == route.back().sold.to.station.id ? 1 : 0;
    }
  }
  return route.size() > 1 &&
         (starts > 1 || ends > 1 || riding_time > 2 * old.riding_time + std::chrono::hours{2});
}

// Whether a free change to this route keeps the old fare.
bool is_owed_route(sales_state const& sales,
                   old_journey const& old,
                   std::span<modelled_ticket const> route) {
  auto const is_no_upgrade = [&](modelled_ticket const& t) {
    auto const& main_coach =
        sales.runs[t.run].coaches.coaches.at(std::to_underlying(old.main_class));
    auto const leaves_lap =
        old.tickets.front()->held.place == ticket_place::lap && t.held.place != ticket_place::lap;
    return !leaves_lap &&
           (t.held.place_class == old.main_class || main_coach.seats == 0 ||
            old.legs.contains({t.sold.from.station.id, t.sold.to.station.id, t.held.place_class}));
  };
  return route.front().sold.from.station.id == old.tickets.front()->sold.from.station.id &&
         route.back().sold.to.station.id == old.tickets.back()->sold.to.station.id &&
         std::ranges::all_of(route, is_no_upgrade) && !is_detour(sales, old, route);
}

// The code is earned again on the new tickets: its percentage, or the old tickets' share of its
// amount. Returns what they cost with it.
std::int64_t check_promo(promo_terms const& terms,
                         old_journey const& old,
                         std::span<modelled_ticket const> route) {
  auto base = std::int64_t{0};
  auto given = std::int64_t{0};
  auto share = std::int64_t{0};
  auto price = std::int64_t{0};
  for (auto const& t : route) {
    base += is_covered(terms, t.held) ? charged_fare(t.held) : 0;
    given += promo_of(t.held);
    share += share_of_amount(t.held);
    price += charged_fare(t.held) - promo_of(t.held);
  }
  auto const is_percentage = terms.percent_off > 0;
  auto const due = is_percentage ? (base * terms.percent_off + 50) / 100
                                 : std::min(old.sum(share_of_amount), base);
  // The rounding of each old ticket may follow it.
  auto const rounding = is_percentage && base > 0 ? std::ssize(old.tickets) + std::ssize(route) : 0;
  demand(std::abs(given - due) <= rounding && (is_percentage || share == old.sum(share_of_amount)),
         "changed tickets have a discount of {} instead of {}", given, due);
  return price;
}

void check_change(model const& expected, order_reserved const& e, instant at) {
  auto const& sales = expected.state();
  auto const replaced = replaced_by(*e.replaces);
  auto fee = std::int64_t{0};
  auto due = std::int64_t{0};
  auto paid = std::int64_t{0};
  auto spared_earlier = std::int64_t{0};
  for (auto const& trip : sales.trips_of(e.order)) {
    auto const old = given_up(sales, trip, replaced);
    if (old.tickets.empty()) continue;
    auto route = sales.orders.at(e.order).tickets;
    std::erase_if(route, [&](auto const& t) { return t.held.document != trip.passenger; });
    auto const is_free = at < trip.free_change_until(replaced, at);
    auto const is_owed = is_free && is_owed_route(sales, old, route);
    auto full = std::int64_t{0};
    auto charged = std::int64_t{0};
    auto price = std::int64_t{0};
    for (auto const& t : route) {
      demand(charged_fare(t.held) <= full_fare(expected.in_force(), t.held),
             "{} costs more than the fare in force", e.order);
      full += full_fare(expected.in_force(), t.held);
      charged += charged_fare(t.held);
      price += count(t.held.price);
    }
    auto const fare = is_owed ? std::min(full, old.sum(charged_fare)) : full;
    demand(charged == fare, "a passenger of {} has a fare of {} instead of {}", e.order, charged,
           fare);
    auto own = check_promo(promo_of_booking(sales, e.order), old, route);
    if (is_owed) {
      own = std::min(own, old.sum([](held_ticket const& t) { return count(t.price); }));
    }
    demand(price <= own, "a passenger of {} pays {} instead of {}", e.order, price, own);
    due += own;
    paid += price;
    spared_earlier += old.sum(kept_of);
    fee += is_free ? 0 : old.fee;
  }
  auto const charged = count(e.replaces->fee + e.replaces->difference_fee);
  demand(charged == fee, "the change {} has a fee of {} instead of {}", e.order, charged, fee);
  // What a free change has spared is not charged later, but it is never paid out.
  auto credit = std::int64_t{0};
  for (auto const id : ticket_ids_in(e.replaces->parts())) {
    credit += count(sales.ticket(id).held.price);
  }
  demand(paid == due || (due - paid <= spared_earlier && paid + fee >= credit),
         "{} costs {} instead of {}", e.order, paid, due);
}

}  // namespace

std::int64_t discount_share(sales_state const& sales, ticket_set const& tickets) {
  auto share = std::int64_t{0};
  for (auto const id : ticket_ids_in(tickets)) {
    share += promo_of(sales.ticket(id).held);
  }
  return share;
}

void check_prices(model const& expected, order_reserved const& e, instant at) {
  auto shares = std::int64_t{0};
  for (auto const& t : e.tickets) {
    shares += promo_of(t);
  }
  demand(count(e.promo.value_or(promo_use{}).discount) == shares,
         "{} has another discount than its tickets", e.order);
  if (e.replaces) {
    check_change(expected, e, at);
  } else {
    check_hold(expected, e);
  }
}

}  // namespace chepiao::sim::catalog
