#pragma once

#include <vector>

#include "catalog/routing/known_delays.h"
#include "catalog/routing/planner.h"
#include "sales/command/sale_limits.h"
#include "sales/inventory/availability.h"

namespace chepiao {

// The timetable with the delays and cancellations that are known at the moment of each call. Any
// thread; its arguments outlive it. Legs are those of the timetable, with their scheduled times.
class live_timetable final : public known_delays {
 public:
  live_timetable(timetable const& schedule, sale_limits const& limits, availability const& seats)
      : schedule_{schedule}, limits_{limits}, seats_{seats} {}

  timetable const& schedule() const { return schedule_; }

  // The planner's journeys by expected times, without cancelled legs and skipped stops.
  std::vector<planned_journey> plan(planner const&, journey_question, leg_filter const&) const;

  instant departs(direct_journey const&) const;
  instant arrives(direct_journey const&) const;
  bool runs(direct_journey const&) const;
  // Whether the onward train runs and is not missed, by the engine's rule.
  bool connects(direct_journey const& feeder, direct_journey const& onward) const;

  seconds arrival_delay(train_stop) const override;
  seconds departure_delay(train_stop) const override;
  bool is_missed(seconds scheduled_gap, seconds expected_gap) const override;

 private:
  std::shared_ptr<departure_status const> announced(departure_id) const;  // may be null

  timetable const& schedule_;
  sale_limits const& limits_;
  availability const& seats_;
};

}  // namespace chepiao
