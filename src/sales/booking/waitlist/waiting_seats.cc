#include "sales/booking/waitlist/waiting_seats.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "platform/base/check.h"
#include "sales/booking/orders/check_capacity.h"
#include "sales/booking/orders/check_passengers.h"
#include "sales/booking/orders/passes.h"
#include "sales/booking/state/recorded_route.h"
#include "sales/offer/passenger_rules.h"
#include "sales/offer/quota_question.h"

namespace chepiao {
namespace {

constexpr auto kNobody = std::numeric_limits<std::uint64_t>::max();

// How many may sit, and stand, on a stretch; none where the departure has no such class or stops.
struct room {
  std::uint16_t seats = 0;
  std::uint16_t standing = 0;

  std::optional<ticket_place> place_for(std::size_t people, bool may_stand) const {
    if (people <= seats) return ticket_place::seat;
    if (may_stand && people <= standing) return ticket_place::standing;
    return std::nullopt;
  }
};

std::uint16_t admitted_to(awaited_departure const& d,
                          free_counts const& counts,
                          place_class_id place_class,
                          stretch on) {
  auto const free = counts.free(place_class, on.from, on.to).value_or(0);
  auto quota = quota_for(d.rules, d.train, d.at.id, kWaitlistChannel, d.now);
  if (quota.policy == nullptr || free == 0) {
    return free;
  }
  quota.sale.stops = on;
  return std::min(
      free, quota.policy->admitted(counts_view{counts, place_class}, place_class, quota.sale));
}

room room_on(awaited_departure const& d,
             free_counts const& counts,
             place_class_id place_class,
             stretch on) {
  return {.seats = admitted_to(d, counts, place_class, on),
          .standing = counts.standing(place_class, on.from, on.to).value_or(0)};
}

// Nobody travels twice at once on one departure, whatever the operator says about others.
bool conflicts(book const& b, awaited_departure const& d, stretch wanted, ticket_row const& t) {
  if (&b.departure(t) == &d.at) {
    return wanted.from < t.to && t.from < wanted.to;
  }
  if (d.rules.limits.waitlist.on_conflict == conflict_rule::fill) {
    return false;
  }
  auto const wished = times_of(d.rules.schedule, d.at, wanted);
  auto const held = times_of(d.rules.schedule, b, t);
  return wished && held && wished->overlaps(*held);
}

bool has_trips_left(book const& b,
                    awaited_departure const& d,
                    waiting_passenger const& who,
                    waiting_wish const& wish) {
  if (who.type != passenger_type::student && !who.offer->counts_trips) {
    return true;
  }
  auto const leg =
      open_place(d.rules.schedule, d.train, d.at, {wish.from, wish.to}, wish.place_class);
  return !are_trips_used_up(b, d.rules, passenger_of(who), std::span{&leg, 1}, {});
}

bool may_travel(book const& b,
                awaited_departure const& d,
                waiting_row const& row,
                waiting_wish const& wish) {
  return std::ranges::all_of(row.passengers,
                             [&](waiting_passenger const& who) {
                               auto free = has_trips_left(b, d, who, wish);
                               b.visit_tickets_of(
                                   who.document, [&](std::uint32_t, ticket_row const& t) {
                                     free = free && !conflicts(b, d, {wish.from, wish.to}, t);
                                     return free;
                                   });
                               return free;
                             }) &&
         has_room_for_products(b, d.rules, row.passengers, wish);
}

// A request for a late train ends by its expected time, and the train may make up its delay.
bool is_still_served(awaited_departure const& d, stretch on) {
  return d.at.serves(on.from, on.to) &&
         !live_leg_of(d.train, journey_on(d.rules.schedule, d.train, d.at.id, on), state_of(&d.at))
              .has_left(d.now + sales_cut_off(d.rules.limits, kWaitlistChannel));
}

waiting_wish on_stretch(departure_id id, wished_stretch const& where) {
  auto out = waiting_wish{};
  out.departure = id;
  out.place_class = where.place_class;
  out.from = where.from;
  out.to = where.to;
  return out;
}

}  // namespace

std::optional<ticket_place> place_for(awaited_departure const& d,
                                      waiting_wish const& wish,
                                      std::size_t people) {
  return room_on(d, *d.at.stock->counts(), wish.place_class, {wish.from, wish.to})
      .place_for(people, wish.standing);
}

bool has_room_for_products(book const& b,
                           selling_rules const& rules,
                           std::span<waiting_passenger const> passengers,
                           waiting_wish const& wish) {
  auto tickets = std::vector<held_ticket>{};
  for (auto const& who : passengers) {
    if (auto const& use = who.offer->pass;
        use && (find_open_pass(b, use->pass) == nullptr || is_pass_blocked(b, use->pass))) {
      return false;
    }
    if (!who.offer->pass && who.offer->extras.empty()) continue;
    auto& ticket = tickets.emplace_back();
    ticket.departure = wish.departure;
    ticket.from = wish.from;
    ticket.to = wish.to;
    ticket.offer = who.offer;
  }
  return check_capacity(b, rules, tickets).has_value();
}

std::optional<next_in_line> find_next_in_line(book const& b, awaited_departure const& d) {
  auto const& waiting = b.waitlist();
  auto const& at = d.at;
  auto best = place_in_line{.rank = kNobody};
  auto const counts = at.stock->counts();
  auto there = room{};
  waiting.visit_kinds(
      at.id,
      [&](wished_stretch const& where) {
        if (!is_still_served(d, {where.from, where.to})) {
          there = {};
          return std::uint16_t{0};
        }
        there = room_on(d, *counts, where.place_class, {where.from, where.to});
        return std::max(there.seats, there.standing);
      },
      [&](wished_stretch const& where, waiting_kind const& kind,
          std::span<place_in_line const> line) {
        if (d.now >= kind.closes_at || !there.place_for(kind.people, kind.standing)) {
          return;
        }
        auto const wanted = on_stretch(at.id, where);
        for (auto const& one : line) {
          if (one.rank >= best.rank) {
            return;
          }
          if (may_travel(b, d, *waiting.find(one.order), wanted)) {
            best = one;
            return;
          }
        }
      });
  if (best.rank == kNobody) {
    return std::nullopt;
  }
  auto const& row = *waiting.find(best.order);
  auto next = next_in_line{.order = best.order};
  auto const liked = std::ranges::find_if(row.wishes, [&](waiting_wish const& wish) {
    if (wish.departure != at.id || d.now >= wish.closes_at ||
        !is_still_served(d, {wish.from, wish.to})) {
      return false;
    }
    auto const place = place_for(d, wish, row.seats());
    next.place = place.value_or(ticket_place{});
    return place && may_travel(b, d, row, wish);
  });
  CHECK(liked != row.wishes.end());
  next.wish = &*liked;
  return next;
}

}  // namespace chepiao
