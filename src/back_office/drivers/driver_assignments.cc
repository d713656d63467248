#include "back_office/drivers/driver_assignments.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "back_office/records/back_office_db.h"
#include "catalog/timetable/call_times.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

constexpr auto kAssignedEveryDay = std::int32_t{0};  // in the column `day`
constexpr auto kAssignmentKeptDays = 366;

std::string service_timing(service const& run) {
  return fmt::format("{} {} {} {}", std::to_underlying(run.calls.front().at),
                     std::to_underlying(run.calls.back().at), departure_s(run.calls.front()),
                     run.numbers.empty() ? run.key : run.numbers.front());
}

}  // namespace

bool assigned_drivers::includes(account_id driver) const {
  return std::ranges::count(this_day.empty() ? every_day : this_day, driver) > 0;
}

assigned_drivers drivers_of(back_office_db& records, service const& run, service_day day) {
  auto const key = std::string{base_key(run.key)};
  auto const timing = service_timing(run);
  return records.read([&](sql::connection& db) {
    auto rows = db.prepare(
        "SELECT DISTINCT day, driver FROM driver_assignments"
        " WHERE (service = ? OR timing = ?) AND day IN (?, ?) ORDER BY driver");
    auto out = assigned_drivers{};
    for (fill(rows, key, timing, kAssignedEveryDay, day.days); rows.step();) {
      auto& list = rows.integer(0) == kAssignedEveryDay ? out.every_day : out.this_day;
      list.push_back(sql::value_at<account_id>(rows, 1));
    }
    return out;
  });
}

void assign_drivers(back_office_db& records,
                    service const& run,
                    service_day day,
                    driver_change const& change,
                    service_day today) {
  auto const key = std::string{base_key(run.key)};
  auto const timing = service_timing(run);
  records.write([&](sql::connection& db) {
    auto const replace = [&](std::int32_t when, std::vector<account_id> const& drivers) {
      run_once(db, "DELETE FROM driver_assignments WHERE (service = ? OR timing = ?) AND day = ?",
               key, timing, when);
      for (auto const driver : drivers) {
        run_once(db, "INSERT OR IGNORE INTO driver_assignments VALUES (?, ?, ?, ?)", key, when,
                 driver, timing);
      }
    };
    run_once(db, "DELETE FROM driver_assignments WHERE day > ? AND day < ?", kAssignedEveryDay,
             today.days - kAssignmentKeptDays);
    if (change.every_day) replace(kAssignedEveryDay, *change.every_day);
    if (change.this_day) replace(day.days, *change.this_day);
  });
}

std::vector<departure_id> departures_of_driver(back_office_db& records,
                                               timetable const& schedule,
                                               account_id driver,
                                               service_day first,
                                               service_day last) {
  auto keys = std::set<std::string, std::less<>>{};
  auto timings = std::set<std::string>{};
  records.read([&](sql::connection& db) {
    auto rows = db.prepare(
        "SELECT service, timing FROM driver_assignments"
        " WHERE driver = ? AND (day = ? OR day BETWEEN ? AND ?)");
    for (fill(rows, driver, kAssignedEveryDay, first.days, last.days); rows.step();) {
      keys.emplace(rows.text(0));
      timings.emplace(rows.text(1));
    }
  });
  auto out = std::vector<departure_id>{};
  for (auto const& run : schedule.services) {
    if (run.calls.empty()) continue;  // withdrawn
    if (!keys.contains(base_key(run.key)) && !timings.contains(service_timing(run))) continue;
    for (auto day = first; day <= last; day = day + 1) {
      if (schedule.runs({run.id, day}) && drivers_of(records, run, day).includes(driver)) {
        out.push_back({run.id, day});
      }
    }
  }
  return out;
}

}  // namespace chepiao
