#include "back_office/compensation/timed_journeys.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <optional>
#include <utility>

#include "platform/base/check.h"
#include "sales/command/expected_times.h"
#include "sales/journeys/connection.h"
#include "sales/journeys/journeys.h"
#include "sales/live_catalog/offset_at.h"
#include "sales/read_model/order_view.h"

namespace chepiao::compensation {
namespace {

// A free change is the passenger's own choice if it is made earlier than this before the departure,
// or leaves later than this after it.
constexpr auto kSameTravelDay = std::chrono::hours{24};

// Follows one end of a journey back through its booking's changes.
class promise_finder {
 public:
  promise_finder(stored_booking const& booking, timetable const& schedule, bool is_arrival)
      : booking_{booking}, schedule_{schedule}, is_arrival_{is_arrival} {}

  // Adds the departures that were replaced to `departures`.
  journey_end_times times_of(ticket_id id, std::vector<departure_id>& departures) const {
    auto const& route = route_of(id);
    auto actual = end_of(route.current());
    auto const at = is_arrival_ ? expected_arrival(route) : expected_departure(route);
    actual.utc_offset = offset_at(schedule_, actual, at);
    actual.at = at;
    for (auto before = std::optional{id}; before; before = promised_before(id, departures)) {
      id = *before;
    }
    auto const& order = order_in(booking_, id.order);
    auto const known = order.announced.at(id.index);
    return {.promised = end_of(route_of(id).sold),
            .actual = std::move(actual),
            .bought_at = order.created_at,
            .announced = std::max(is_arrival_ ? known.arrival : known.departure, seconds{0})};
  }

 private:
  held_ticket const& ticket_of(ticket_id id) const {
    return order_in(booking_, id.order).tickets.at(id.index);
  }
  ticket_route const& route_of(ticket_id id) const {
    return order_in(booking_, id.order).routes.at(id.index);
  }
  leg_end const& end_of(leg_facts const& leg) const { return is_arrival_ ? leg.to : leg.from; }

  bool was_disrupted(ticket_id old, stored_order const& change) const {
    auto const was_free = order_in(booking_, old.order).was_fee_free.has(old.index);
    return route_of(old).status.cancelled || ticket_of(old).place == ticket_place::none ||
           has_ticket(change.replaces.value().rebooks, old) ||
           (was_free && change.created_at >= route_of(old).current().from.at - kSameTravelDay);
  }

  // An added infant has the promise that the adult had on that leg.
  ticket_id before_reissue(ticket_id id, stored_order const& reissue) const {
    auto const replaced = ticket_ids_in(reissue.replaces.value().parts());
    if (id.index < replaced.size()) return replaced[id.index];
    auto out = replaced.front();
    for (auto i = std::size_t{0}; i < replaced.size(); ++i) {
      auto const& adult = reissue.tickets[i];
      auto const& infant = ticket_of(id);
      auto const has_same_end = is_arrival_ ? adult.to == infant.to : adult.from == infant.from;
      if (adult.leg == infant.leg && has_same_end) out = replaced[i];
    }
    return out;
  }

  // The ticket that this one replaces, unless the passenger chose other times freely.
  std::optional<ticket_id> promised_before(ticket_id id,
                                           std::vector<departure_id>& departures) const {
    auto const& change = order_in(booking_, id.order);
    if (!change.replaces) return std::nullopt;
    if (change.replaces->keeps_places) return before_reissue(id, change);
    auto replaced = ticket_ids_in(change.replaces->parts());
    std::ranges::copy(ticket_ids_in(change.replaces->rebooks), std::back_inserter(replaced));
    std::erase_if(replaced,
                  [&](ticket_id old) { return ticket_of(old).document != ticket_of(id).document; });
    std::ranges::sort(replaced, {}, [&](ticket_id old) { return route_of(old).sold.from.at; });
    if (replaced.empty()) return std::nullopt;

    auto const old = is_arrival_ ? replaced.back() : replaced.front();
    auto const was_at = end_of(route_of(old).current()).station.id;
    auto const is_at = end_of(route_of(id).sold).station.id;
    if (was_at == is_at && ticket_of(old).departure == ticket_of(id).departure) return old;
    auto const is_forced =
        std::ranges::any_of(replaced, [&](ticket_id each) { return was_disrupted(each, change); });
    if (!is_forced || !is_same_place(schedule_, was_at, is_at) ||
        route_of(id).sold.from.at > route_of(old).current().from.at + kSameTravelDay) {
      return std::nullopt;
    }
    for (auto const each : replaced) {
      departures.push_back(ticket_of(each).departure);
    }
    return old;
  }

  stored_booking const& booking_;
  timetable const& schedule_;
  bool is_arrival_;
};

}  // namespace

std::vector<ticket_id> timed_journey::tickets() const {
  auto out = std::vector<ticket_id>{};
  for (auto const& leg : legs) {
    std::ranges::copy(leg.tickets, std::back_inserter(out));
  }
  return out;
}

stored_order const& order_in(stored_booking const& booking, order_id id) {
  auto const found = std::ranges::find(booking.orders, id, &stored_order::order);
  CHECK(found != booking.orders.end());
  return *found;
}

std::vector<timed_journey> timed_journeys(stored_booking const& booking,
                                          timetable const& schedule,
                                          sale_limits const& limits) {
  auto orders = std::vector<order_view>{};
  for (auto const& each : booking.orders) {
    if (was_ticketed(each.status)) orders.push_back(view_of(each));
  }
  auto const is_unknown = [](journey_leg const& leg) { return leg.route.sold.numbers.empty(); };
  auto out = std::vector<timed_journey>{};
  for (auto& plan : travel_plans(orders, schedule, limits)) {
    for (auto& journey : plan) {
      if (std::ranges::any_of(journey.legs, is_unknown)) continue;
      auto& added = out.emplace_back();
      added.departure = promise_finder{booking, schedule, false}.times_of(
          journey.legs.front().tickets.front(), added.departures);
      added.arrival = promise_finder{booking, schedule, true}.times_of(
          journey.legs.back().tickets.back(), added.departures);
      for (auto const& leg : journey.legs) {
        added.departures.push_back(leg.departure);
        added.is_broken = added.is_broken || leg.state != leg_state::valid;
      }
      added.legs = std::move(journey.legs);
    }
  }
  return out;
}

}  // namespace chepiao::compensation
