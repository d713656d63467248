#include "sales/booking/disruptions/protect_journeys.h"

#include <algorithm>
#include <utility>

#include "sales/booking/disruptions/next_train.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/booking/orders/check_connections.h"
#include "sales/booking/orders/check_passengers.h"
#include "sales/command/expected_times.h"

namespace chepiao {
namespace {

// The passengers of one order who miss one of its trains.
struct missed_train {
  order_tickets tickets;
  journey_leg const* feeder = nullptr;  // of the one who arrives last
  journey_leg const* leg = nullptr;
  std::vector<travel_plan const*> plans{};
  std::size_t seats = 0;
  bool is_news = false;
};

class journey_damage {
 public:
  journey_damage(book const& b, sale const& s, instant now) : book_{b}, sale_{s}, now_{now} {}

  void assess(travel_plan const& plan) {
    journey_leg const* feeder = nullptr;
    for (auto const& journey : plan) {
      auto const is_broken = journey.first_broken_leg().has_value();
      for (auto const& leg : journey.legs) {
        if (leg.state == leg_state::missed && feeder != nullptr &&
            now_ < std::max(expected_arrival(feeder->route), expected_arrival(leg.route))) {
          add_missed(plan, *feeder, leg);
        } else if (is_broken && now_ < expected_departure(leg.route)) {
          make_free(leg);
        }
        feeder = &leg;
      }
    }
  }

  std::vector<order_affected> take_events(next_trains trains) {
    auto out = std::vector<order_affected>{};
    for (auto const& each : missed_) {
      auto const& offered = each.leg->route.alternative;
      auto const needs_train = each.is_news || (offered && offered->from.at < ready_at(each));
      auto next = needs_train && trains == next_trains::offered ? alternative(each) : std::nullopt;
      if (each.is_news || next) {
        out.push_back({.order = each.tickets.order,
                       .change = order_change::connection_missed,
                       .tickets = ticket_indices(each.tickets.tickets),
                       .fee_free = ticket_indices(mask_in(freed_, each.tickets.order)),
                       .notifies = each.is_news,
                       .delay = each.feeder->route.status.arrival_delay,
                       .alternative = std::move(next)});
        std::erase_if(freed_, [&](auto const& part) { return part.order == each.tickets.order; });
      }
    }
    for (auto const& part : freed_) {
      out.push_back({.order = part.order,
                     .change = order_change::connection_missed,
                     .tickets = {},
                     .fee_free = ticket_indices(part.tickets),
                     .notifies = false});
    }
    return out;
  }

 private:
  void make_free(journey_leg const& leg) {
    if (leg.runs() && !leg.route.fee_free) add_to(freed_, leg.tickets);
  }

  void add_missed(travel_plan const& plan, journey_leg const& feeder, journey_leg const& leg) {
    auto const id = leg.tickets.front();
    auto const same = std::ranges::find_if(missed_, [&](missed_train const& each) {
      return each.tickets.order == id.order && each.leg->departure == leg.departure &&
             each.leg->from == leg.from;
    });
    auto& train = same != missed_.end()
                      ? *same
                      : missed_.emplace_back(missed_train{{id.order}, &feeder, &leg});
    for (auto const& each : leg.tickets) {
      train.tickets.tickets.add(each.index);
    }
    if (expected_arrival(feeder.route) > expected_arrival(train.feeder->route)) {
      train.feeder = &feeder;
    }
    train.plans.push_back(&plan);
    train.seats += book_.ticket(id).place == ticket_place::lap ? 0U : 1U;
    // A connection is reported once. The first report frees its feeder, so another feeder is news.
    train.is_news = train.is_news || !feeder.route.fee_free ||
                    !book_.notified_missed(book_.order(id.order), id.index);
    make_free(feeder);
    make_free(leg);
  }

  instant ready_at(missed_train const& train) const {
    return std::max(now_,
                    expected_arrival(train.feeder->route) + sale_.rules.limits.connection_min);
  }

  // Only a train that keeps the later legs; otherwise the rest of the journey must be changed.
  std::optional<leg_facts> alternative(missed_train const& train) const {
    auto const place = next_train(book_, sale_,
                                  {.from = train.leg->origin(),
                                   .to = train.leg->destination(),
                                   .not_before = ready_at(train),
                                   .seats = train.seats},
                                  now_);
    if (!place) return std::nullopt;
    auto const route = expected_legs(sale_.rules.schedule, {&*place, 1});
    auto const replaced = ticket_slots(book_, {train.tickets});
    auto const fits = std::ranges::all_of(train.plans, [&](travel_plan const* plan) {
      return check_passengers(book_, sale_, plan->front().passengers, {&*place, 1}, {replaced}) &&
             check_route_fits(sale_.rules, *plan, {train.tickets}, route,
                              leg_order::of_all_journeys)
                 .has_value();
    });
    return fits ? std::optional{route.front().route.sold} : std::nullopt;
  }

  book const& book_;
  sale const& sale_;
  instant now_;
  std::vector<missed_train> missed_;
  ticket_set freed_;
};

}  // namespace

std::vector<order_affected> protect_journeys(book const& b,
                                             sale const& s,
                                             std::span<order_view const> orders,
                                             instant now,
                                             next_trains trains) {
  auto const plans = travel_plans(orders, s.rules.schedule, s.rules.limits);
  auto damage = journey_damage{b, s, now};
  for (auto const& plan : plans) {
    damage.assess(plan);
  }
  return damage.take_events(trains);
}

void protect_paid_change(
    book const& b, sale const& s, std::uint32_t slot, instant now, std::vector<event>& events) {
  if (b.changes().find(slot) == nullptr) return;
  auto orders = booking_orders(b, slot);
  std::ranges::find(orders, b.order(slot).id, &order_view::order)->status = order_status::ticketed;
  std::ranges::move(protect_journeys(b, s, orders, now), std::back_inserter(events));
}

}  // namespace chepiao
