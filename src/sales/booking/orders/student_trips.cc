#include "sales/booking/orders/student_trips.h"

#include <chrono>
#include <optional>

namespace chepiao {
namespace {

service_day first_of_october(std::chrono::year year) {
  auto const date = std::chrono::sys_days{year / std::chrono::October / 1};
  return {static_cast<std::int32_t>(date.time_since_epoch().count())};
}

}  // namespace

academic_year academic_year_of(service_day day) {
  auto const date = std::chrono::year_month_day{std::chrono::sys_days{std::chrono::days{day.days}}};
  auto const begins =
      date.month() >= std::chrono::October ? date.year() : date.year() - std::chrono::years{1};
  return {.first = first_of_october(begins),
          .last = first_of_october(begins + std::chrono::years{1}) + -1};
}

int trips_in(std::span<service_day const> days, academic_year year, int days_of_trip) {
  auto trips = 0;
  auto began = std::optional<service_day>{};
  for (auto const day : days) {
    if (day < year.first || day > year.last || (began && day - *began <= days_of_trip)) {
      continue;
    }
    began = day;
    ++trips;
  }
  return trips;
}

}  // namespace chepiao
