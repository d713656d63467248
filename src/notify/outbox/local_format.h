#pragma once

#include <string>

#include "notify/outbox/letter.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"

// Money, dates and durations as readers of each language write them.

namespace chepiao::outbound {

// "¥1,553.00". Throws std::runtime_error.
std::string local_money(minor_units, currency, language);
// "Mon 23 Nov 2026", "2026年11月23日（周一）"
std::string local_date(service_day, language);
// The date and "07:00".
std::string local_time(instant, seconds utc_offset, language);
// "2 h 5 min", "2小时5分钟"; rounded up.
std::string local_duration(milliseconds, language);

}  // namespace chepiao::outbound
