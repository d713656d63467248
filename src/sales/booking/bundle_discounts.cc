#include "sales/booking/bundle_discounts.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "catalog/fare/passenger_fare.h"
#include "sales/booking/check_connections.h"
#include "sales/booking/kept_promo.h"
#include "sales/booking/leg_fares.h"
#include "sales/booking/lost_discounts.h"
#include "sales/booking/lost_tickets.h"
#include "sales/booking/promo_discount.h"
#include "sales/journeys/connection.h"

namespace chepiao {
namespace {

void take_off(held_ticket& ticket, bundle_discount discount) {
  ticket.price = ticket.price - discount.amount;
  ticket.offer.edit().discounts.push_back(discount);
}

void use_discount(held_ticket& ticket, bundle_discount& discount, minor_units amount) {
  ticket.price = ticket.price - amount;
  discount.unused = discount.unused - amount;
  discount.amount += amount;
}

// The first leg of the way back, or 0 if the legs are not a return trip.
std::size_t first_leg_back(timetable const& schedule, std::span<journey_leg const> legs) {
  if (legs.size() < 2 || !starts_where_ends(schedule, legs.back(), legs.front())) {
    return 0;
  }
  auto turn = std::size_t{1};
  for (auto i = std::size_t{1}; i < legs.size(); ++i) {
    if (!starts_where_ends(schedule, legs[i - 1], legs[i])) {
      return 0;
    }
    turn = sold_gap(legs[i - 1], legs[i]) > sold_gap(legs[turn - 1], legs[turn]) ? i : turn;
  }
  return turn;
}

std::vector<fare_question> fare_questions(pricing const& at,
                                          passenger_ref const& who,
                                          std::span<leg_place const> places) {
  auto out = std::vector<fare_question>{};
  for (auto const& place : places) {
    out.push_back(fare_question_of({at.rules, place, at.now, {}}, place.stops, who,
                                   load_permille(place, place.stops), std::nullopt));
  }
  return out;
}

// Whether a transfer fare joins the new legs of a change to the legs of the journey that stay.
bool has_transfer_to_rest(pricing const& at,
                          passenger_ref const& who,
                          travel_plan const& plan,
                          ticket_set const& replaced) {
  auto const is_replaced = [&](journey_leg const& leg) {
    return has_ticket(replaced, leg.tickets.front());
  };
  auto const journey = std::ranges::find_if(
      plan, [&](party_journey const& each) { return std::ranges::any_of(each.legs, is_replaced); });
  auto const fresh = fare_questions(at, who, at.places);
  auto all = std::vector<fare_question>{};
  auto first_fresh = std::optional<std::size_t>{};
  for (auto const& leg : journey->legs) {
    auto const* const run = at.rules.schedule.find(leg.departure.service);
    if (is_replaced(leg) && !first_fresh) {
      first_fresh = all.size();
      std::ranges::copy(fresh, std::back_inserter(all));
    } else if (!is_replaced(leg) && run != nullptr &&
               std::to_underlying(leg.to) < run->calls.size()) {
      all.push_back({.run = *run,
                     .day = leg.departure.day,
                     .from = leg.from,
                     .to = leg.to,
                     .place_class = leg.place_class,
                     .passenger = who.type,
                     .sold_at = at.now,
                     .berth = {},
                     .category = fresh.front().category});
    }
  }
  auto const cost = [&](std::span<fare_question const> legs) {
    return fare_of_journey(at.rules.prices, at.rules.schedule, legs).value_or(minor_units{});
  };
  auto const before = first_fresh.value_or(0);
  return cost(all) < cost(std::span{all}.first(before)) + cost(fresh) +
                         cost(std::span{all}.subspan(before + fresh.size()));
}

// For the passenger's tickets on the legs from `first` to before `end`.
void add_transfer_discount(pricing const& at,
                           passenger_ref const& who,
                           std::pair<std::size_t, std::size_t> legs,
                           std::uint16_t bundle,
                           std::span<held_ticket> tickets) {
  auto const first = legs.first;
  auto const end = legs.second;
  auto const is_own = [&](held_ticket const& t) {
    return t.document == who.document && first <= t.leg && t.leg < end;
  };
  auto own = std::vector<held_ticket>{};
  std::ranges::copy_if(tickets, std::back_inserter(own), is_own);
  if (std::ranges::any_of(own, [](held_ticket const& t) { return t.offer->pass.has_value(); })) {
    return;
  }
  auto const questions = fare_questions(at, who, at.places.subspan(first, end - first));
  auto const discount =
      transfer_discount(at.rules.prices, at.rules.schedule, questions, total_price(own));
  if (discount == minor_units{}) {
    return;
  }
  spread_discount(discount, own);
  auto reduced = own.begin();
  for (auto& t : tickets) {
    if (is_own(t)) {
      take_off(t, {.kind = discount_kind::transfer,
                   .amount = t.price - reduced++->price,
                   .bundle = bundle,
                   .part = t.leg,
                   .parts_min = static_cast<std::uint8_t>(end - first)});
    }
  }
}

// The return and group discounts of a new order. Both are recorded, so that either can fall back
// to the other.
class party_discounts {
 public:
  party_discounts(pricing const& at,
                  std::span<passenger_ref const> party,
                  std::span<held_ticket> tickets)
      : at_{at}, products_{*at.rules.products}, party_{party}, tickets_{tickets} {}

  std::int32_t best_group_percent() const {
    auto best = std::int32_t{0};
    for (auto leg = std::size_t{0}; leg < at_.places.size(); ++leg) {
      best = std::max(best, group_percent(leg));
    }
    return best;
  }

  void add_group() {
    for (auto leg = std::size_t{0}; leg < at_.places.size(); ++leg) {
      auto const percent = group_percent(leg);
      for (auto& t : tickets_) {
        if (t.leg == leg && is_eligible(t)) {
          add_group_steps(t, percent);
        }
      }
    }
  }

  void add_return(std::size_t turn) {
    for (auto& t : tickets_) {
      auto const is_other_way = [&](held_ticket const& other) {
        return other.document == t.document && (other.leg < turn) != (t.leg < turn) &&
               is_eligible(other);
      };
      if (is_eligible(t) && std::ranges::any_of(tickets_, is_other_way)) {
        take_off(t, {.kind = discount_kind::return_trip,
                     .bundle = member_of(t),
                     .part = static_cast<std::uint8_t>(t.leg < turn ? 0 : 1),
                     .parts_min = 2,
                     .unused = percent_off(t, products_.return_percent)});
      }
    }
  }

  void use(discount_kind kind) {
    for (auto& t : tickets_) {
      for (auto& each : t.offer.edit().discounts) {
        use_discount(t, each, each.kind == kind ? each.unused : minor_units{});
      }
    }
  }

 private:
  bool is_eligible(held_ticket const& t) const {
    auto const* const fare = products_.find(t.offer->product.code, product_kind::fare);
    return t.place != ticket_place::lap && !t.offer->pass &&
           (fare == nullptr || fare->takes_discounts);
  }

  std::uint8_t member_of(held_ticket const& t) const {
    return static_cast<std::uint8_t>(
        std::ranges::find(party_, t.document, &passenger_ref::document) - party_.begin());
  }

  std::int32_t group_percent(std::size_t leg) const {
    return products_.group_percent(
        static_cast<std::size_t>(std::ranges::count_if(tickets_, [&](held_ticket const& t) {
          return t.leg == leg && at_.begins_leg(t) && is_eligible(t);
        })));
  }

  // Each step is a bundle of its own, so a shrinking group loses only the steps above its size.
  void add_group_steps(held_ticket& t, std::int32_t percent) const {
    auto off = minor_units{};
    auto bundle = std::uint16_t{t.leg};
    for (auto const& step : products_.groups) {
      if (step.percent <= percent) {
        auto const below = std::exchange(off, std::max(off, percent_off(t, step.percent)));
        take_off(t, {.kind = discount_kind::group,
                     .bundle = bundle,
                     .part = member_of(t),
                     .parts_min = static_cast<std::uint8_t>(step.passengers_min),
                     .unused = off - below});
      }
      bundle += book::kTicketsPerOrderMax;
    }
  }

  minor_units percent_off(held_ticket const& t, std::int32_t percent) const {
    return t.price - std::min(t.price, share_of_fare(at_.rules.prices, t.price, 100 - percent));
  }

  pricing const& at_;
  product_book const& products_;
  std::span<passenger_ref const> party_;
  std::span<held_ticket> tickets_;
};

// Whoever leaves a group still has a return.
void fall_back_to_return(held_ticket& ticket) {
  auto for_group = minor_units{};
  for (auto const& each : ticket.offer->discounts) {
    for_group += each.kind == discount_kind::group ? each.amount : minor_units{};
  }
  for (auto& each : ticket.offer.edit().discounts) {
    if (each.kind == discount_kind::return_trip) {
      use_discount(ticket, each, std::clamp(each.unused - for_group, minor_units{}, ticket.price));
    }
  }
}

// The first ticket stands for all the parts that the old ones were.
void inherit(bundle_key key,
             bundle_state const& old,
             minor_units old_fares,
             std::span<held_ticket> tickets) {
  for (auto& t : tickets) {
    auto const share_of = [&](minor_units sum) {
      return old_fares == minor_units{} ? minor_units{}
                                        : rounded_share(t.price, count(sum), count(old_fares), {});
    };
    auto amount = share_of(old.amount);
    auto unused = share_of(old.unused);
    for (auto const part : old.parts) {
      take_off(t, {.kind = key.first,
                   .amount = std::min(std::exchange(amount, {}), t.price),
                   .bundle = key.second,
                   .part = part,
                   .parts_min = old.parts_min,
                   .unused = std::exchange(unused, {})});
    }
  }
}

}  // namespace

void add_bundle_discounts(pricing const& at,
                          std::span<passenger_ref const> party,
                          std::span<held_ticket> tickets) {
  auto const& products = *at.rules.products;
  auto const has_transfers = at.rules.prices.areas.has_transfer_fares();
  auto const legs = at.places.size() > 1 && (has_transfers || products.return_percent > 0)
                        ? expected_legs(at.rules.schedule, at.places)
                        : std::vector<journey_leg>{};
  auto const turn = first_leg_back(at.rules.schedule, legs);
  for (auto first = std::size_t{0}, end = first; has_transfers && first < legs.size();
       first = end) {
    for (++end; end < legs.size() && end != turn &&
                continues_journey(at.rules.schedule, legs[end - 1], legs[end]);) {
      ++end;
    }
    for (auto i = std::size_t{0}; i < party.size(); ++i) {
      add_transfer_discount(at, party[i], {first, end}, static_cast<std::uint16_t>(i * 64 + first),
                            tickets);
    }
  }
  auto discounts = party_discounts{at, party, tickets};
  auto const for_group = products.groups.empty() ? 0 : discounts.best_group_percent();
  auto const for_return = turn > 0 ? products.return_percent : 0;
  if (for_return > 0) {
    discounts.add_return(turn);
  }
  if (for_group > 0) {
    discounts.add_group();
  }
  if (for_return > 0 || for_group > 0) {
    discounts.use(for_return > for_group ? discount_kind::return_trip : discount_kind::group);
  }
}

void carry_bundle_discounts(pricing const& at,
                            passenger_ref const& who,
                            replaced_legs const& replaced,
                            bool inherits,
                            std::size_t together,
                            std::uint16_t new_bundle,
                            std::span<held_ticket> tickets) {
  auto old = replaced.live;
  add_to(old, ticket_ids_in(replaced.lost));
  auto bundles = bundle_states{};
  // Like the new prices: before the promo code, and the discounts that have not been carried yet.
  auto old_fares = promo_after_bundles(at.state, old);
  for (auto const id : ticket_ids_in(old)) {
    auto const t = at.state.ticket(id);
    add_bundles(bundles, *at.state.offer(t));
    old_fares += t.price() - at.state.offer(t)->extras_price();
  }
  auto keeps_journey = false;
  for (auto const& [key, bundle] : bundles) {
    old_fares += bundle.amount;
    keeps_journey = keeps_journey || (key.first == discount_kind::transfer && !bundle.is_whole());
  }
  keeps_journey = keeps_journey && (at.now < replaced.free_until ||
                                    has_transfer_to_rest(at, who, *replaced.plan, old));
  if (!keeps_journey || !inherits) {
    add_transfer_discount(at, who, {0, at.places.size()}, new_bundle, tickets);
  }
  auto const takes_discounts = std::ranges::all_of(tickets, [&](held_ticket const& t) {
    auto const* const fare = at.rules.products->find(t.offer->product.code, product_kind::fare);
    return fare == nullptr || fare->takes_discounts;
  });
  auto const slot = at.state.slot_of(old.front().order);
  auto booking = bundles_of_booking(at.state, slot);
  auto const has_paid_back = reclaimed_discounts(at.state, slot) > minor_units{};
  auto has_left_group = false;
  for (auto [key, bundle] : bundles) {
    auto const is_transfer = key.first == discount_kind::transfer;
    auto const base = std::exchange(old_fares, old_fares - bundle.amount);
    if (replaced.lost.empty() && !booking[key].is_whole()) {
      bundle.unused = {};
      if (has_paid_back) {
        inherit(key, bundle, total_price(tickets), tickets);
        continue;
      }
    }
    if (!is_transfer && !takes_discounts) {
      bundle.amount = bundle.unused = {};
    }
    auto const leaves_group =
        key.first == discount_kind::group &&
        together < std::min<std::size_t>(bundle.parts_min, booking[key].parts.size());
    has_left_group = has_left_group || leaves_group;
    if (inherits && !leaves_group && (!is_transfer || (keeps_journey && !bundle.is_whole()))) {
      inherit(key, bundle, base, tickets);
    }
  }
  if (has_left_group) {
    std::ranges::for_each(tickets, fall_back_to_return);
  }
}

}  // namespace chepiao
