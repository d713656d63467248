#include "server/storage/backup_generations.h"

#include <chrono>
#include <cstddef>

namespace chepiao::app {
namespace {

service_day monday_of_backup(service_day day) {
  return day + -weekday(day);
}

std::chrono::year_month month_of_backup(service_day day) {
  auto const date = std::chrono::year_month_day{std::chrono::sys_days{std::chrono::days{day.days}}};
  return date.year() / date.month();
}

}  // namespace

std::vector<backup_verdict> assign_generations(std::span<service_day const> days,
                                               service_day today,
                                               generation_counts left) {
  using enum backup_generation;
  auto out = std::vector<backup_verdict>{};
  auto extras_left = kExtraBackupsKept;
  for (auto i = std::size_t{0}; i < days.size(); ++i) {
    auto const is_first_of = [&](auto period_of) {
      return i + 1 == days.size() || period_of(days[i + 1]) != period_of(days[i]);
    };
    auto const is_first_of_day = is_first_of([](service_day day) { return day; });
    auto& verdict = out.emplace_back(backup_verdict{.generation = is_first_of_day ? daily : extra});
    if (days[i] > today) {
      verdict.is_kept = true;
    } else if (!is_first_of_day) {
      verdict.is_kept = left.days > 0 && extras_left-- > 0;
    } else {
      verdict.is_kept = left.days-- > 0;
      if (is_first_of(monday_of_backup) && left.weeks-- > 0) verdict = {weekly, true};
      if (is_first_of(month_of_backup) && left.months-- > 0) verdict = {monthly, true};
    }
  }
  return out;
}

}  // namespace chepiao::app
