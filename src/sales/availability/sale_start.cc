#include "sales/availability/sale_start.h"

#include <utility>

namespace chepiao {

sale_start::sale_start(timetable const& schedule, sale_limits const& limits, instant now)
    : limits_{&limits}, now_{now}, last_day_{schedule.today(now) + (limits.presale_days - 1)} {
  midnight_ = schedule.day_start(schedule.today(now));
}

std::optional<instant> sale_start::operator()(service const& run,
                                              departure_id id,
                                              stop_index from) const {
  if (boarding_day(run, id, from) != last_day_) {
    return std::nullopt;
  }
  auto const at = midnight_ + sale_time(*limits_, run.calls[std::to_underlying(from)].at);
  return now_ < at ? std::optional{at} : std::nullopt;
}

}  // namespace chepiao
