#pragma once

#include <optional>

#include "catalog/timetable/boarding_day.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/service_day.h"
#include "sales/command/sale_limits.h"

namespace chepiao {

// The last day of the presale window goes on sale at a time of its own for each station.
class sale_start {
 public:
  sale_start(timetable const&, sale_limits const&, instant now);

  // When who gets on there may buy; nothing where that time has come. The last date of a search
  // can reach beyond the last day, at a station west of the operator's zone.
  std::optional<instant> operator()(service const&, departure_id, stop_index from) const;
  // The last day on which people may get on with what is on sale.
  service_day last_day() const { return last_day_; }

 private:
  timetable const* schedule_;
  sale_limits const* limits_;
  instant now_;
  instant midnight_;
  service_day last_day_;
};

}  // namespace chepiao
