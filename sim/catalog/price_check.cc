#include "sim/catalog/price_check.h"

#include <algorithm>
#include <cstdlib>
#include <set>
#include <tuple>
#include <utility>

#include "sim/demand.h"

namespace chepiao::sim::catalog {
namespace {

std::int64_t full_fare(plan const& p, held_ticket const& t) {
  auto const fare = p.minor_per_segment * (std::to_underlying(t.to) - std::to_underlying(t.from));
  return t.place == ticket_place::lap ? 0 : t.type == passenger_type::child ? fare / 2 : fare;
}

std::int64_t discount_due(sales_state const& sales, order_reserved const& e, std::int64_t fares) {
  auto const& use = sales.orders.at(sales.orders.at(e.order).booking).promo;
  auto const kept = e.replaces ? discount_share(sales, replaced_by(*e.replaces)) : 0;
  if (!use || (e.replaces && kept == 0)) {
    return 0;
  }
  auto const& terms = sales.promo_codes.at(use->code);
  if (terms.last_travel_day && std::ranges::any_of(e.tickets, [&](held_ticket const& t) {
        return t.departure.day + t.boards_after > *terms.last_travel_day;
      })) {
    return 0;
  }
  return terms.percent_off > 0 ? (fares * terms.percent_off + 50) / 100
                               : std::min(fares, e.replaces ? kept : count(terms.amount_off));
}

// What a change means for one passenger.
struct change_terms {
  std::int64_t fee = 0;
  std::optional<std::int64_t> price_cap{};
};

change_terms change_terms_for(sales_state const& sales,
                              order_reserved const& e,
                              passenger_trip const& trip,
                              instant at) {
  auto const replaced = replaced_by(*e.replaces);
  auto old = std::vector<modelled_ticket const*>{};
  auto old_legs = std::set<std::tuple<station_id, station_id, place_class_id>>{};
  auto longest = milliseconds::min();
  auto main_class = place_class_id{};
  auto worth = std::int64_t{0};
  auto credit = std::int64_t{0};
  for (auto const& leg : trip.legs) {
    for (auto const i : ticket_indices(leg.is_among(replaced) ? leg.held.tickets : 0)) {
      auto const& t = *old.emplace_back(&sales.ticket({leg.held.order, i}));
      old_legs.emplace(leg.from, leg.to, t.held.place_class);
      if (leg.sold_arrives - leg.sold_departs > longest) {
        longest = leg.sold_arrives - leg.sold_departs;
        main_class = t.held.place_class;
      }
      worth += count(t.held.price);
      credit += t.is_live ? count(t.held.price) : 0;
    }
  }
  if (old.empty() || at >= trip.free_change_until(replaced, at)) {
    return {.fee = credit * kChangePercent / 100};
  }
  auto const& fresh = sales.orders.at(e.order).tickets;
  auto const is_no_upgrade = [&](modelled_ticket const& t) {
    auto const& main_coach = sales.runs[t.run].coaches.coaches.at(std::to_underlying(main_class));
    auto const leaves_lap = t.held.document == trip.passenger &&
                            old.front()->held.place == ticket_place::lap &&
                            t.held.place != ticket_place::lap;
    return !leaves_lap &&
           (t.held.place_class == main_class || main_coach.seats == 0 ||
            old_legs.contains({t.sold.from.station.id, t.sold.to.station.id, t.held.place_class}));
  };
  auto const is_capped = fresh.front().sold.from.station.id == old.front()->sold.from.station.id &&
                         fresh.back().sold.to.station.id == old.back()->sold.to.station.id &&
                         std::ranges::all_of(fresh, is_no_upgrade);
  return {.price_cap = is_capped ? std::optional{worth} : std::nullopt};
}

}  // namespace

std::int64_t discount_share(sales_state const& sales, ticket_set const& tickets) {
  auto share = std::int64_t{0};
  for (auto const& part : tickets) {
    auto const& order = sales.orders.at(part.order);
    auto all = std::int64_t{0};
    auto own = std::int64_t{0};
    for (auto const price : {&held_ticket::price, &held_ticket::public_price}) {
      for (auto i = std::size_t{0}, n = all == 0 ? order.tickets.size() : 0; i < n; ++i) {
        all += count(order.tickets[i].held.*price);
        own += (part.tickets >> i & 1U) != 0 ? count(order.tickets[i].held.*price) : 0;
      }
    }
    share += order.promo && all > 0 ? (count(order.promo->discount) * own + all / 2) / all : 0;
  }
  return share;
}

void check_prices(model const& expected, order_reserved const& e, instant at) {
  auto const& sales = expected.state();
  auto fares = std::int64_t{0};
  for (auto const& t : e.tickets) {
    auto const fare = full_fare(expected.in_force(), t);
    demand(count(t.price) <= fare, "{} costs more than the fare in force", e.order);
    fares += fare;
  }
  auto const discount = discount_due(sales, e, fares);
  auto may_be_capped = false;
  auto must_be_capped = false;
  auto fee = std::int64_t{0};
  for (auto const& trip : sales.trips_of(e.order)) {
    auto due = std::int64_t{0};
    auto price = std::int64_t{0};
    auto rounding = std::int64_t{0};  // a ticket's share of the discount goes up or down
    for (auto const& t : e.tickets) {
      if (t.document == trip.passenger) {
        due += full_fare(expected.in_force(), t);
        price += count(t.price);
        rounding += discount > 0 ? 1 : 0;
      }
    }
    due -= discount > 0 ? due * discount / fares : 0;
    auto const terms = e.replaces ? change_terms_for(sales, e, trip, at) : change_terms{};
    may_be_capped = may_be_capped || (terms.price_cap && due + rounding > *terms.price_cap);
    must_be_capped = must_be_capped || (terms.price_cap && due - rounding > *terms.price_cap);
    due = std::min(due, terms.price_cap.value_or(due));
    demand(std::abs(price - due) <= rounding && price <= terms.price_cap.value_or(price),
           "a passenger of {} pays {} instead of {}", e.order, price, due);
    fee += terms.fee;
  }
  // The old fare comes with the old discount.
  auto const kept = e.replaces ? discount_share(sales, replaced_by(*e.replaces)) : 0;
  auto const given = count(e.promo.value_or(promo_use{}).discount);
  demand((given == discount && !must_be_capped) || (given == kept && may_be_capped),
         "{} has a discount of {} instead of {}", e.order, given, must_be_capped ? kept : discount);
  auto const charged = e.replaces ? count(e.replaces->fee + e.replaces->difference_fee) : 0;
  demand(charged == fee, "the change {} has a fee of {} instead of {}", e.order, charged, fee);
}

}  // namespace chepiao::sim::catalog
