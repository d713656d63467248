#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "catalog/routing/planner.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "server/common/bookable_legs.h"
#include "server/v1/journey_wish.h"

// The live facts by which a search chooses its journeys. While they hold, so does its choice.

namespace chepiao::api::v1 {

struct leg_state {
  std::int32_t departure_delay_s = 0;
  std::int32_t arrival_delay_s = 0;
  bool runs = true;
  bool needs_seats = false;
  bool is_bookable = true;  // always, unless it needs seats

  friend bool operator==(leg_state const&, leg_state const&) = default;
};

struct observed_leg {
  // With `from == to`, only the delays at that stop count. A leg that the planner looked at but did
  // not choose has no times.
  direct_journey leg;
  std::uint64_t version = 0;  // of the departure's counts, read before the state
  leg_state state{};

  instant expected_departure() const { return leg.departs + seconds{state.departure_delay_s}; }
  // As the planner counts it: never early.
  instant expected_arrival() const {
    return leg.arrives + seconds{std::max(state.arrival_delay_s, 0)};
  }
};

// Reads legs for one party at one moment. Its arguments outlive it.
class leg_observer {
 public:
  leg_observer(public_context const&, journey_wish const&, instant now);
  leg_observer(leg_observer const&) = delete;
  leg_observer& operator=(leg_observer const&) = delete;

  observed_leg observe(direct_journey const&, bool needs_seats) const;
  bool is_on_sale(direct_journey const&) const;

  // Plans by expected times, with the journeys that are clearly cheaper, and adds what the result
  // depends on to `observed`: its own legs, the legs that were refused, and the delays that were
  // met. Any other leg can only get worse.
  std::vector<planned_journey> plan(planner const&,
                                    journey_question,
                                    bool needs_seats,
                                    std::vector<observed_leg>& observed) const;

  // The next moment at which time alone can change a choice that was made from these legs.
  instant valid_until(std::vector<observed_leg> const&) const;

  sale_start const start;
  live_places const places;

 private:
  bookable_legs const bookable_;
};

}  // namespace chepiao::api::v1
