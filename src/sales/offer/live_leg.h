#pragma once

#include <algorithm>
#include <optional>
#include <ranges>

#include "catalog/timetable/search.h"
#include "platform/base/result.h"
#include "sales/inventory/availability.h"
#include "sales/journeys/connection.h"
#include "sales/offer/point_of_sale.h"

// The live leg: the one answer to "has it left, is it on sale" for the engine and every reader.

namespace chepiao {

// What the operator has announced for a departure. The engine takes it from its state, and readers
// from the published counts.
struct departure_state {
  std::optional<stretch> runs{};  // none: all of it; empty: it is cancelled
  departure_status const* status = nullptr;
};

// A stretch of one departure as it is expected to run.
struct live_leg {
  enum class obstacle : std::uint8_t { none, cancelled, sales_closed, origin, destination };

  departure_id id;
  stretch stops;
  service const* train = nullptr;
  leg_ends scheduled{};  // for display, connections as sold and time-of-day fares
  service_day travel_day{};
  seconds delay{};
  obstacle blocked_by{};  // the last two: it does not call there

  // The expected time, which every rule uses.
  instant departs() const { return scheduled.departs + delay; }
  bool has_left(instant now) const { return departs() <= now; }
};

// These require stops that the service has.
direct_journey journey_on(timetable const&, service const&, departure_id, stretch);
live_leg live_leg_of(service const&, direct_journey const&, departure_state const&);

inline instant sales_end(point_of_sale const& at, live_leg const& leg) {
  return leg.departs() - at.cut_off;
}

// When a hold of these legs that is made now ends: after the time to pay, or with their sales.
instant hold_deadline(point_of_sale const& at, std::ranges::range auto const& legs) {
  auto deadline = at.now + at.rules.limits.hold_time;
  for (live_leg const& leg : legs) deadline = std::min(deadline, sales_end(at, leg));
  return deadline;
}

// The deadline of a hold whose leg was to depart at `was`, and now departs at `is`. The hold's
// channel is not stored, but only a deadline that was ahead of the web's cut-off has to stay so.
instant moved_hold_deadline(sale_limits const&, instant deadline, instant was, instant is);

// Refusals: past_date, not_on_sale, not_on_sale_yet, departed, sales_closed.
result<void> check_sale_period(point_of_sale const&, live_leg const&, leg_field = {});
// Refusals: departure_cancelled, sales_closed, not_served.
result<void> check_runs(live_leg const&, leg_field = {});
// Both of the above.
result<void> check_on_sale(point_of_sale const&, live_leg const&, leg_field = {});

// One class on a live leg.
struct offered_leg : live_leg {
  place_class_id place_class{};
  class_seats const* seats = nullptr;
  free_counts const* counts = nullptr;  // null: nobody ever held from the departure

  // The sold share of the class's seats on a part of the leg, per mille.
  std::int32_t load_permille(stretch part) const;
};

inline offered_leg in_class(live_leg const& leg,
                            class_seats const& seats,
                            free_counts const* counts) {
  return {leg, seats.place_class, &seats, counts};
}

}  // namespace chepiao
