#include "sim/products/discount_check.h"

#include <algorithm>
#include <utility>

#include "sim/demand.h"
#include "sim/products/model.h"

namespace chepiao::sim::products {
namespace {

// A ticket that was sold without any discount on offer goes by its fare as it is today.
bool counts_for_discounts(price_list const& today, held_ticket const& t) {
  auto const* const fare = today.find(t.offer->product.code);
  return t.place != ticket_place::lap && !t.offer->pass &&
         (fare == nullptr || fare->takes_discounts ||
          discount_worth(t, discount_kind::return_trip, kPassengersMax) +
                  discount_worth(t, discount_kind::group, kPassengersMax) >
              0);
}

// The percentage, or the ticket's share of the amount.
cents earned_promo(held_ticket const& t, cents fare, cents all_fares) {
  auto const& share = t.offer->promo;
  if (!share || all_fares < promo_called(share->code).minimum_total) return 0;
  auto const percent = promo_called(share->code).percent;
  return percent > 0 ? (fare * percent + 50) / 100
                     : std::min(count(share->amount + share->unused), fare);
}

void check_no_profit(priced_step const& step, cents before, cents after, cents limit) {
  auto const slack = rounding_of(step.before) + rounding_of(step.after);
  auto const excused = std::max(before - std::max(step.before.uncollected, cents{0}), cents{0});
  demand(step.cost >= 0 || after <= excused + slack,
         "money goes back, and what is left is {} cheaper than buying it directly",
         after - excused);
  demand(step.cost == limit || after <= std::max(before, cents{0}) + slack,
         "a step leaves {} of the discounts that it loses, and could have covered more",
         after - std::max(before, cents{0}));
  demand(after - step.after.uncollected <= excused + slack, "a loss of {} is forgotten",
         after - step.after.uncollected - excused);
}

void check_no_debt(priced_step const& step, cents before, cents after) {
  auto const slack = rounding_of(step.before) + rounding_of(step.after);
  auto const excused = std::max(before - std::max(step.before.uncollected, cents{0}), cents{0});
  if (step.after.reclaimed > step.before.reclaimed) {
    demand(after >= excused - slack, "the buyer pays {} for a loss that was excused",
           excused - after);
    demand(step.cost <= 0 || after >= before - slack, "a step charges {} for an earlier loss",
           before - after);
  }
  demand(step.after.uncollected <= std::max(after - excused, cents{0}) + slack,
         "{} is recorded as uncollected, and the buyer has caused a loss of {}",
         step.after.uncollected, after - excused);
}

}  // namespace

cents discount_worth(held_ticket const& t, discount_kind kind, int parts) {
  auto sum = cents{0};
  for (auto const& step : t.offer->discounts) {
    sum += step.kind == kind && step.parts_min <= parts ? count(step.amount + step.unused) : 0;
  }
  return sum;
}

cents earned_discount(price_list const& today,
                      held_ticket const& t,
                      std::span<held_ticket const> all) {
  auto directions = 1;
  auto companions = 0;
  for (auto const& other : all) {
    if (!counts_for_discounts(today, other)) continue;
    auto const [from, to] = stations_of(other);
    directions += other.document == t.document && std::pair{to, from} == stations_of(t) ? 1 : 0;
    auto const is_same_ride =
        other.departure == t.departure && other.from == t.from && other.to == t.to;
    companions += is_same_ride && full_fare(other) > 0 ? 1 : 0;
  }
  return std::max(discount_worth(t, discount_kind::return_trip, directions),
                  discount_worth(t, discount_kind::group, companions));
}

cents price_alone(price_list const& today, std::span<held_ticket const> tickets) {
  auto sum = cents{0};
  for (auto const& t : tickets) {
    sum += count(t.price) + discounts_of(t) + promo_of(t) - earned_discount(today, t, tickets);
  }
  return sum;
}

cents shortfall_of(price_list const& today, booking_position const& booking) {
  auto const reduced_fare = [&](held_ticket const& t) {
    return full_fare(t) - earned_discount(today, t, booking.tickets);
  };
  auto all_fares = cents{0};
  for (auto const& t : booking.tickets) {
    all_fares += reduced_fare(t);
  }
  auto sum = all_fares - booking.reclaimed;
  for (auto const& t : booking.tickets) {
    sum -= earned_promo(t, reduced_fare(t), all_fares) + fare_paid(t);
  }
  return sum;
}

cents rounding_of(booking_position const& booking) {
  return std::ranges::count_if(booking.tickets, [](held_ticket const& t) {
    return t.offer->promo && t.offer->promo->percent_off > 0;
  });
}

void check_discount_laws(price_list const& today, priced_step const& step) {
  auto const before = shortfall_of(today, step.before);
  auto const after = shortfall_of(today, step.after);
  auto const limit = price_alone(today, step.fresh);
  demand(step.cost <= limit, "a step costs {}, and its new tickets alone {}", step.cost, limit);

  // Tickets that stay keep their prices, so only new fares and reclaimed money can be given back.
  auto const can_give =
      step.fresh.empty()
          ? step.after.reclaimed > 0
          : std::ranges::any_of(step.fresh, [](auto const& t) { return fare_paid(t) > 0; });
  auto const slack = rounding_of(step.before) + rounding_of(step.after);
  demand(!can_give || after >= std::min(before, cents{0}) - slack,
         "what is left is {} dearer than buying it directly", -after);

  if (step.cause == step_cause::buyer) {
    check_no_profit(step, before, after, limit);
    check_no_debt(step, before, after);
  } else if (step.cause == step_cause::excused) {
    demand(step.after.reclaimed <= step.before.reclaimed &&
               step.after.uncollected <= step.before.uncollected,
           "the buyer is held to a loss that the operator caused or waived");
  }
}

}  // namespace chepiao::sim::products
