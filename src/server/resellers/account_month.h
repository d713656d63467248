#pragma once

#include <string>

#include "catalog/timetable/zone_time.h"
#include "platform/base/result.h"
#include "platform/base/service_day.h"

namespace chepiao::api::resellers {

// A calendar month in an account's time zone, as its statements and invoices cover it.
struct account_month {
  service_day first{};
  service_day last{};
  instant begin{};
  instant end{};
  date::time_zone const* zone = nullptr;
};

// Refusal: internal, for a zone that the system no longer knows.
result<account_month> month_around(std::string const& zone, service_day);
result<account_month> month_around(std::string const& zone, instant);

// "2026-12"
std::string month_name(service_day);

}  // namespace chepiao::api::resellers
