#include "agency/service/monthly_volume.h"

#include <chrono>

#include "agency/service/cloud.h"

namespace chepiao::agency {

std::uint64_t monthly_volume(api::agency_cloud& service, account_id user, instant now) {
  auto const offset = service.with.catalog.current()->schedule().operator_offset(now);
  auto const today =
      std::chrono::year_month_day{std::chrono::floor<std::chrono::days>(now + offset)};
  auto const first = std::chrono::sys_days{today.year() / today.month() / 1} - offset;
  return service.tasks.statistics().ended_since(user, first);
}

}  // namespace chepiao::agency
