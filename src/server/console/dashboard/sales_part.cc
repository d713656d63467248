#include <array>
#include <chrono>
#include <cstddef>
#include <string>

#include "back_office/reporting/reporting_store.h"
#include "back_office/reports/dashboard_sums.h"
#include "catalog/timetable/timetable.h"
#include "platform/text/json_text.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "server/console/dashboard/dashboard_parts.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kHoursOfDay = std::size_t{24};
constexpr auto kDaysOfWeek = 7;

struct sales_of_day {
  service_day day;
  instant until{};
  reports::sales_sum so_far{};
  std::array<reports::sales_sum, kHoursOfDay> by_hour{};  // of the wall clock, the whole day
};

void accumulate(reports::sales_sum& total, reports::sales_sum const& part) {
  total.tickets += part.tickets;
  total.orders += part.orders;
  total.refunded_tickets += part.refunded_tickets;
  total.revenue += part.revenue;
  total.refunded += part.refunded;
}

sales_of_day read_sales_of_day(sql::connection& db,
                               timetable const& schedule,
                               service_day day,
                               instant until) {
  auto out = sales_of_day{.day = day, .until = until};
  for (auto const& [begins_at, sum] : reports::sales_by_quarter(
           db, schedule.money, schedule.day_start(day), schedule.day_start(day + 1))) {
    auto const local = begins_at + schedule.operator_offset(begins_at);
    auto const hour = std::chrono::floor<std::chrono::hours>(local.time_since_epoch()).count();
    accumulate(out.by_hour.at(static_cast<std::size_t>(hour) % kHoursOfDay), sum);
    if (begins_at < until) {
      accumulate(out.so_far, sum);
    }
  }
  return out;
}

// The same time on the wall clock, also if summer time began or ended in between.
instant a_week_before(timetable const& schedule, instant at) {
  auto const then = at - std::chrono::days{kDaysOfWeek};
  return then + schedule.operator_offset(at) - schedule.operator_offset(then);
}

void append_sales_of_day(std::string& out, timetable const& schedule, sales_of_day const& sales) {
  out += R"({"date":")" + to_text(sales.day) + R"(","until":)";
  append_time(out, sales.until, schedule.operator_offset(sales.until));
  out += fmt::format(R"(,"tickets":{},"orders":{},"refunded_tickets":{},"revenue":)",
                     sales.so_far.tickets, sales.so_far.orders, sales.so_far.refunded_tickets);
  append_money(out, sales.so_far.revenue, schedule.money);
  out += R"(,"refunded":)";
  append_money(out, sales.so_far.refunded, schedule.money);
  out += R"(,"hours":[)";
  for (auto const& each : sales.by_hour) {
    out += fmt::format(R"({}{{"tickets":{},"revenue":{}}})", out.back() == '[' ? "" : ",",
                       each.tickets, count(each.revenue));
  }
  out += "]}";
}

}  // namespace

void append_sales_part(std::string& out, dashboard_dependencies const& deps, instant now) {
  auto const& schedule = deps.catalog.schedule();
  auto const today = schedule.today(now);
  // The sums are kept by quarter hour, so both days are counted to the end of the current one.
  auto const until = now - now.time_since_epoch() % reports::kQuarterHour + reports::kQuarterHour;
  deps.reporting.read([&](sql::connection& db) {
    out += R"({"today":)";
    append_sales_of_day(out, schedule, read_sales_of_day(db, schedule, today, until));
    out += R"(,"last_week":)";
    append_sales_of_day(
        out, schedule,
        read_sales_of_day(db, schedule, today + -kDaysOfWeek, a_week_before(schedule, until)));
    out += '}';
  });
}

}  // namespace chepiao::api::admin
