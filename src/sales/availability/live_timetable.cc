#include "sales/availability/live_timetable.h"

#include "sales/availability/live_status.h"
#include "sales/journeys/connection.h"

namespace chepiao {

std::vector<planned_journey> live_timetable::plan(planner const& routes,
                                                  journey_question question,
                                                  leg_filter const& filter) const {
  question.delays = this;
  return routes(question, [&](departure_id id, stop_index from, stop_index to) {
    return runs({.departure = id, .from = from, .to = to}) && (!filter || filter(id, from, to));
  });
}

instant live_timetable::departs(direct_journey const& leg) const {
  return leg.departs + departure_delay({leg.departure, leg.from});
}

instant live_timetable::arrives(direct_journey const& leg) const {
  return leg.arrives + arrival_delay({leg.departure, leg.to});
}

bool live_timetable::runs(direct_journey const& leg) const {
  auto const* const counts = seats_.find(leg.departure);
  return counts == nullptr ||
         !is_cancelled(counts, *schedule_.find(leg.departure.service), leg.from, leg.to);
}

bool live_timetable::connects(direct_journey const& feeder, direct_journey const& onward) const {
  auto const is_in_time = !is_gap_too_short(limits_, onward.departs - feeder.arrives,
                                            departs(onward) - arrives(feeder));
  return runs(onward) && (is_in_time || feeder.departure == onward.departure ||
                          stays_on_board(schedule_, {feeder.departure, feeder.to},
                                         {onward.departure, onward.from}));
}

seconds live_timetable::arrival_delay(train_stop at) const {
  auto const status = announced(at.departure);
  return status ? status->arrival_delay_at(at.stop) : seconds{0};
}

seconds live_timetable::departure_delay(train_stop at) const {
  auto const status = announced(at.departure);
  return status ? status->delay_at(at.stop) : seconds{0};
}

bool live_timetable::is_missed(seconds scheduled_gap, seconds expected_gap) const {
  return is_gap_too_short(limits_, scheduled_gap, expected_gap);
}

std::shared_ptr<departure_status const> live_timetable::announced(departure_id id) const {
  auto const* const counts = seats_.find(id);
  return counts != nullptr ? announced_status(counts, *schedule_.find(id.service)) : nullptr;
}

}  // namespace chepiao
