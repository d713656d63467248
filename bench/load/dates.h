#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>

#include <fmt/format.h>

namespace chepiao::load {

// Parses "2026-11-21".
inline std::chrono::sys_days parse_date(std::string const& text) {
  auto const number = [&](std::size_t at, std::size_t count) {
    return std::stoi(text.substr(at, count));
  };
  return std::chrono::year{number(0, 4)} / number(5, 2) / number(8, 2);
}

inline std::string format_date(std::chrono::year_month_day day, std::string_view separator) {
  return fmt::format("{1:04}{0}{2:02}{0}{3:02}", separator, int{day.year()}, unsigned{day.month()},
                     unsigned{day.day()});
}

}  // namespace chepiao::load
