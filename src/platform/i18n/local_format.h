#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/base/instant.h"
#include "platform/base/language.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"

// Money, dates and durations as readers of each language write them. All throw std::runtime_error.

namespace chepiao {

// "¥1,553.00", "1.553,00 €"
std::string local_money(minor_units, currency, language);
// For documents, which name the currency by its code: "CNY 1553.00", "1553,00 EUR".
std::string printed_money(minor_units, currency, language);
// A fixed-point number without grouping: "1553.00", "1553,00".
std::string local_decimal(std::int64_t number, int decimals, language);

// "Mon 23 Nov 2026", "2026年11月23日（周一）"
std::string local_date(service_day, language);
// "2026-11-23", "23.11.2026"
std::string numeric_date(service_day, language);
// local_date() and "07:00".
std::string local_time(instant, seconds utc_offset, language);
// numeric_date() and "07:00".
std::string numeric_time(instant, seconds utc_offset, language);
// Without the year and the weekday: "23 Nov 07:00", "11月23日07:00".
std::string short_time(instant, seconds utc_offset, language);
// "07:00"
std::string clock_time(instant, seconds utc_offset);
// "2 h 5 min", "2小时5分钟"; rounded up.
std::string local_duration(milliseconds, language);

// "A, B", "A、B"
std::string local_list(std::vector<std::string> const&, language);

// As CLDR names it: "one", "many", "other".
std::string plural_category(std::int32_t, language);

}  // namespace chepiao
