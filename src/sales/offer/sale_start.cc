#include "sales/offer/sale_start.h"

#include <utility>

namespace chepiao {

sale_start::sale_start(timetable const& schedule, sale_limits const& limits, instant now)
    : schedule_{&schedule},
      limits_{&limits},
      now_{now},
      last_day_{schedule.today(now) + (limits.presale_days - 1)} {
  midnight_ = schedule.day_start(schedule.today(now));
}

std::optional<instant> sale_start::operator()(service const& run,
                                              departure_id id,
                                              stop_index from) const {
  auto const days_beyond = boarding_day(run, id, from) - last_day_;
  if (days_beyond < 0) {
    return std::nullopt;
  }
  auto const midnight =
      days_beyond == 0 ? midnight_ : schedule_->day_start(schedule_->today(now_) + days_beyond);
  auto const at = midnight + sale_time(*limits_, run.calls[std::to_underlying(from)].at);
  return now_ < at ? std::optional{at} : std::nullopt;
}

}  // namespace chepiao
