#include "back_office/drivers/driver_assignments.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "back_office/records/back_office_db.h"
#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/lasting_keys.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

constexpr auto kAssignedEveryDay = std::int32_t{0};  // in the column `day`
constexpr auto kAssignmentKeptDays = 366;
constexpr auto kCheckInDaysAhead = 2;  // 24 hours, in any time zone

// By this, earlier releases found a service again under another key. Only their rows have one.
std::string service_timing(service const& run) {
  return fmt::format("{} {} {} {}", std::to_underlying(run.calls.front().at),
                     std::to_underlying(run.calls.back().at), departure_s(run.calls.front()),
                     run.numbers.empty() ? run.key : run.numbers.front());
}

// Services that share their timing and a day, like a bus and its relief, are known only by key.
std::string distinct_timing(timetable const& schedule, service const& run) {
  if (run.calls.empty()) return "withdrawn";
  auto const timing = service_timing(run);
  auto const has_twin = std::ranges::any_of(schedule.services, [&](service const& other) {
    return !other.calls.empty() &&
           departure_s(other.calls.front()) == departure_s(run.calls.front()) &&
           usual_lasting_key(other) != usual_lasting_key(run) && service_timing(other) == timing &&
           have_common_day(schedule.calendars[run.days], schedule.calendars[other.days]);
  });
  return has_twin ? fmt::format("{} {}", timing, usual_lasting_key(run)) : timing;
}

// Whether the train from which `run` has taken over some days still runs on others.
bool has_other_days(timetable const& schedule, service const& run, std::string_view key) {
  return std::ranges::any_of(schedule.services, [&](service const& other) {
    return other.id != run.id && !other.calls.empty() &&
           std::ranges::count(lasting_keys_of(other), key) > 0;
  });
}

assigned_drivers read_drivers(sql::connection& db,
                              std::string const& key,
                              std::string const& timing,
                              service_day day) {
  auto rows = db.prepare(
      "SELECT DISTINCT day, driver FROM driver_assignments"
      " WHERE (service = ? OR timing = ?) AND day IN (?, ?) ORDER BY driver");
  auto out = assigned_drivers{};
  for (fill(rows, key, timing, kAssignedEveryDay, day.days); rows.step();) {
    auto& list = rows.integer(0) == kAssignedEveryDay ? out.every_day : out.this_day;
    list.push_back(sql::value_at<account_id>(rows, 1));
  }
  return out;
}

}  // namespace

bool assigned_drivers::includes(account_id driver) const {
  return std::ranges::count(in_force(), driver) > 0;
}

assigned_drivers drivers_of(back_office_db& records,
                            timetable const& schedule,
                            service const& run,
                            service_day day) {
  auto const key = std::string{lasting_key_of(run, day)};
  auto const timing = distinct_timing(schedule, run);
  return records.read([&](sql::connection& db) { return read_drivers(db, key, timing, day); });
}

bool was_assigned_at(
    back_office_db& records, service const& run, service_day day, account_id driver, instant at) {
  auto const key = std::string{lasting_key_of(run, day)};
  return records.read([&](sql::connection& db) {
    auto row = db.prepare(
        "SELECT 1 FROM former_drivers WHERE day = ? AND service = ? AND driver = ? AND until >= ?");
    return fill(row, day.days, key, driver, at).step();
  });
}

void assign_drivers(back_office_db& records,
                    timetable const& schedule,
                    service const& run,
                    service_day day,
                    driver_change const& change,
                    instant now) {
  auto const today = schedule.today(now);
  auto const timing = distinct_timing(schedule, run);
  records.write([&](sql::connection& db) {
    auto const replace = [&](std::string const& of, std::int32_t when,
                             std::vector<account_id> const& drivers) {
      run_once(db, "DELETE FROM driver_assignments WHERE (service = ? OR timing = ?) AND day = ?",
               of, timing, when);
      for (auto const driver : drivers) {
        run_once(db, "INSERT OR IGNORE INTO driver_assignments VALUES (?, ?, ?, '')", of, when,
                 driver);
      }
    };
    run_once(db, "DELETE FROM driver_assignments WHERE day > ? AND day < ?", kAssignedEveryDay,
             today.days - kAssignmentKeptDays);
    auto const first = today + -kDriverDaysBack;
    run_once(db, "DELETE FROM former_drivers WHERE day < ?", first.days);
    for (auto each = first; each <= today + kCheckInDaysAhead; each = each + 1) {
      auto const key = std::string{lasting_key_of(run, each)};
      auto const before = read_drivers(db, key, timing, each);
      for (auto const driver : before.in_force()) {
        run_once(db,
                 "INSERT INTO former_drivers VALUES (?, ?, ?, ?)"
                 " ON CONFLICT (day, service, driver) DO UPDATE SET until = excluded.until",
                 each.days, key, driver, now);
      }
    }
    if (change.every_day) {
      auto const usual = std::string{usual_lasting_key(run)};
      auto const before = read_drivers(db, usual, timing, today).every_day;
      replace(usual, kAssignedEveryDay, *change.every_day);
      for (auto const& [key, days] : run.borrowed) {
        if (!has_other_days(schedule, run, key)) {
          replace(key, kAssignedEveryDay, *change.every_day);
          continue;
        }
        days.each([&, &of = key](service_day each) {
          auto const dated = read_drivers(db, of, timing, each).this_day;
          if (dated.empty() || dated == before) replace(of, each.days, *change.every_day);
        });
      }
    }
    if (change.this_day) replace(std::string{lasting_key_of(run, day)}, day.days, *change.this_day);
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
    auto const is_assigned = [&keys](std::string_view key) { return keys.contains(key); };
    if (std::ranges::none_of(lasting_keys_of(run), is_assigned) &&
        !timings.contains(service_timing(run)))
      continue;
    for (auto day = first; day <= last; day = day + 1) {
      if (schedule.runs({run.id, day}) &&
          drivers_of(records, schedule, run, day).includes(driver)) {
        out.push_back({run.id, day});
      }
    }
  }
  return out;
}

}  // namespace chepiao
