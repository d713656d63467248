#include "agency/host/dates.h"

#include <array>
#include <chrono>
#include <cstddef>

#include <fmt/format.h>

#include "agency/host/words.h"

namespace chepiao::host {
namespace {

constexpr auto kMonths = std::to_array<std::string_view>(
    {"JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"});
constexpr auto kWeekdays =
    std::to_array<std::string_view>({"MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN"});

std::chrono::year_month_day calendar_date(service_day day) {
  return std::chrono::sys_days{std::chrono::days{day.days}};
}

std::optional<service_day> day_of(int year, unsigned month, int day) {
  auto const date = std::chrono::year{year} / std::chrono::month{month} /
                    std::chrono::day{static_cast<unsigned>(day)};
  if (!date.ok()) {
    return std::nullopt;
  }
  return service_day{
      static_cast<std::int32_t>(std::chrono::sys_days{date}.time_since_epoch().count())};
}

// From 1; 0: none.
unsigned month_called(std::string_view word) {
  for (auto i = std::size_t{0}; i < kMonths.size(); ++i) {
    if (kMonths[i] == word) {
      return static_cast<unsigned>(i + 1);
    }
  }
  return 0;
}

// 29 February may be up to eight years away.
std::optional<service_day> next_such_day(unsigned month, int day, service_day today) {
  auto const year = int{calendar_date(today).year()};
  for (auto later = 0; later <= 8; ++later) {
    auto const found = day_of(year + later, month, day);
    if (found && *found >= today) {
      return found;
    }
  }
  return std::nullopt;
}

}  // namespace

std::string short_date(service_day day) {
  auto const date = calendar_date(day);
  return fmt::format("{:02}{}", unsigned{date.day()}, kMonths[unsigned{date.month()} - 1]);
}

std::string long_date(service_day day) {
  return fmt::format("{}{:02}", short_date(day), int{calendar_date(day).year()} % 100);
}

std::string_view weekday_in_three(service_day day) {
  return kWeekdays[static_cast<std::size_t>(weekday(day))];
}

std::string_view weekday_in_two(service_day day) {
  return weekday_in_three(day).substr(0, 2);
}

std::optional<service_day> date_in(std::string_view text, service_day today) {
  if (text == ".") return today;
  if (text == "+") return today + 1;
  if (text == "-") return today + -1;
  if (text.size() == 10) return parse_service_day(text);
  auto const letters = text.find_first_not_of("0123456789");
  if (letters == std::string_view::npos || letters == 0 || letters > 2 ||
      text.size() < letters + 3) {
    return std::nullopt;
  }
  auto const day = number_in(text.substr(0, letters));
  auto const month = month_called(text.substr(letters, 3));
  auto const rest = text.substr(letters + 3);
  if (month == 0) return std::nullopt;
  if (rest.empty()) return next_such_day(month, *day, today);
  auto const year = number_in(rest);
  if (rest.size() != 2 || !year) return std::nullopt;
  return day_of(2000 + *year, month, *day);
}

std::optional<int> time_in(std::string_view text) {
  if (text.size() == 5 && text[2] == ':') {
    auto joined = std::string{text.substr(0, 2)};
    joined += text.substr(3);
    return time_in(joined);
  }
  auto const digits = number_in(text);
  if (text.size() != 4 || !digits || *digits / 100 > 23 || *digits % 100 > 59) {
    return std::nullopt;
  }
  return *digits / 100 * 60 + *digits % 100;
}

wall_time wall_time_of(instant at, seconds utc_offset) {
  auto const local = std::chrono::floor<std::chrono::minutes>(at + utc_offset);
  auto const day = std::chrono::floor<std::chrono::days>(local);
  return {.day = {static_cast<std::int32_t>(day.time_since_epoch().count())},
          .minutes = static_cast<int>((local - day).count())};
}

std::string in_digits(int minutes) {
  return fmt::format("{:02}{:02}", minutes / 60, minutes % 60);
}

}  // namespace chepiao::host
