#include "planning/realtime/taken_back.h"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace chepiao::gtfs_rt {

departure_status with_lasting_times(timetable const& schedule,
                                    departure_id id,
                                    departure_status status,
                                    instant now) {
  auto const& run = *schedule.find(id.service);
  auto served = std::uint16_t{0};
  while (served < run.segments() && status.skips(stop_index{served})) {
    ++served;
  }
  auto const first = stop_index{status.skips_all(run.calls.size()) ? std::uint16_t{0} : served};
  auto const due =
      schedule.departs_at(run, id.day, first) + std::min(status.delay_at(first), seconds{0});
  return now < due ? without_feed_times(std::move(status)) : status;
}

departure_status after_leaving_feed(timetable const& schedule,
                                    departure_id id,
                                    departure_status const& announced,
                                    instant now) {
  auto const& run = *schedule.find(id.service);
  auto out = with_lasting_times(schedule, id, announced, now);
  if (!announced.reopened.empty()) {
    out.skipped = announced.reopened;  // as before, so that the decision of staff is remembered
    return out;
  }
  auto skipped = std::vector<stop_index>{};
  auto served_ahead = 0;
  for (auto i = std::uint16_t{0}; i <= run.segments(); ++i) {
    auto const stop = stop_index{i};
    auto const scheduled = schedule.departs_at(run, id.day, stop);
    auto const is_ahead = now < scheduled + announced.delay_at(stop);
    served_ahead += is_ahead && !announced.skips(stop) ? 1 : 0;
    if (run.calls[i].is_unplanned ? announced.skips(stop) || is_ahead
                                  : announced.skips(stop) && scheduled <= now) {
      skipped.push_back(stop);
    }
  }
  // On its last stretch, a trip leaves the feed because it ends.
  if (now < schedule.departs_at(run, id.day, {}) || served_ahead > 1) {
    out.skipped = std::move(skipped);
  }
  return out;
}

}  // namespace chepiao::gtfs_rt
