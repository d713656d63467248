#include "server/resellers/account_month.h"

#include <chrono>
#include <cstdint>

namespace chepiao::api::resellers {

result<account_month> month_around(std::string const& zone_name, service_day day) {
  using std::chrono::sys_days;
  auto const* const zone = find_zone(zone_name);
  if (zone == nullptr) return refuse(refusal_code::internal);
  auto const date = std::chrono::year_month_day{sys_days{std::chrono::days{day.days}}};
  auto const as_day = [](sys_days of) {
    return service_day{static_cast<std::int32_t>(of.time_since_epoch().count())};
  };
  auto const first = as_day(date.year() / date.month() / 1);
  auto const last = as_day(date.year() / date.month() / std::chrono::last);
  return account_month{first, last, calendar_day_start(*zone, first),
                       calendar_day_start(*zone, last + 1), zone};
}

result<account_month> month_around(std::string const& zone_name, instant at) {
  auto const* const zone = find_zone(zone_name);
  if (zone == nullptr) return refuse(refusal_code::internal);
  return month_around(zone_name, calendar_day_of(*zone, at));
}

std::string month_name(service_day day) {
  return to_text(day).substr(0, std::string_view{"2026-12"}.size());
}

}  // namespace chepiao::api::resellers
