#pragma once

#include <string>

#include "catalog/timetable/timetable.h"
#include "sales/command/sale_limits.h"

namespace chepiao::api::wire12306 {

// The answer to queryAllCacheSaleTime, which is the same all day: for every station, at what time
// of the day the newest day goes on sale.
std::string sale_times_text(timetable const&, sale_limits const&);

}  // namespace chepiao::api::wire12306
