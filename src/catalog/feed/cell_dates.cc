#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/cell_values.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/scan.h"

// The dates and times of cell_values.h.

namespace chepiao {
namespace {

using namespace std::string_view_literals;

constexpr auto kNotADate = "is not a date; write it as 2026-12-28"sv;
constexpr auto kNotATime = "is not a time; write it as 08:05 or 08:05:30"sv;
constexpr auto kCellHoursMax = 999;

// Cursor over a date or time in lower case.
struct cell_scanner {
  std::string_view rest;

  bool take(std::string_view word) {
    auto const found = rest.starts_with(word);
    rest.remove_prefix(found ? word.size() : 0);
    return found;
  }

  bool take_any(std::initializer_list<std::string_view> words) {
    return std::ranges::any_of(words, [this](auto word) { return take(word); });
  }

  template <typename Predicate>
  std::string_view take_while(Predicate matches) {
    auto const size = std::ranges::find_if_not(rest, matches) - rest.begin();
    auto const taken = rest.substr(0, static_cast<std::size_t>(size));
    rest.remove_prefix(taken.size());
    return taken;
  }

  void skip_spaces() { rest = trim(rest, " "); }

  std::optional<int> take_number(std::size_t digits_max) {
    auto const digits = take_while(is_digit);
    return digits.size() <= digits_max ? parse_integer<int>(digits) : std::nullopt;
  }
};

std::optional<int> month_named(std::string_view word) {
  static constexpr auto kMonths = std::to_array<std::string_view>(
      {"january", "february", "march", "april", "may", "june", "july", "august", "september",
       "october", "november", "december"});
  auto const* const found =
      std::ranges::find_if(kMonths, [&](auto name) { return name.starts_with(word); });
  return word.size() >= 3 && found != kMonths.end()
             ? std::optional{static_cast<int>(found - kMonths.begin()) + 1}
             : std::nullopt;
}

struct written_date {
  int year = 0;
  int month = 0;
  int day = 0;
  bool order_is_open = false;  // month and day may be the other way round
};

cell_value<written_date> take_written_date(cell_scanner& in) {
  auto parts = std::array<std::string_view, 3>{};
  auto dotted = true;
  for (auto& part : parts) {
    if (&part != parts.data()) {
      auto const dot = in.take(".");
      dotted = dotted && dot;
      if (!dot) {
        in.take_any({"-", "/", ",", "年", "月"});
      }
      in.skip_spaces();
    }
    part = in.take_while(!in.rest.empty() && is_digit(in.rest.front()) ? is_digit : is_lower);
    if (part.empty()) {
      return std::unexpected{kNotADate};
    }
  }
  in.take_any({"日", "号"});
  auto const short_number = [](std::string_view part) {
    return part.size() <= 2 ? parse_integer<int>(part) : std::nullopt;
  };
  auto const year_first = parts[0].size() == 4 && is_digit(parts[0].front());
  auto const year_text = year_first ? parts[0] : parts[2];
  auto first = year_first ? parts[1] : parts[0];
  auto second = year_first ? parts[2] : parts[1];
  if (!year_first && (dotted || month_named(second)) && !month_named(first)) {
    std::swap(first, second);
  }
  auto const named = month_named(first);
  auto const month = named ? named : short_number(first);
  auto const day = short_number(second);
  auto const year = parse_integer<int>(year_text);
  if (!year || !month || !day) {
    return std::unexpected{kNotADate};
  }
  if (year_text.size() != 4) {
    return std::unexpected{"has no four-digit year; write it as 2026-12-28"sv};
  }
  auto const open = !year_first && !dotted && !named;
  if (open && *month > 12) {
    return written_date{*year, *day, *month};
  }
  return written_date{*year, *month, *day, open && *day <= 12 && *day != *month};
}

// Excel shows 26:40 as 2:40 on 1 January 1900, and other programs put 8:00 on 30 December 1899.
std::optional<int> days_of_duration(written_date date) {
  if (date.year == 1899 && date.month == 12 && date.day == 30) {
    return 0;
  }
  if (date.order_is_open && date.month != 1) {
    std::swap(date.month, date.day);
  }
  return date.year == 1900 && date.month == 1 ? std::optional{date.day} : std::nullopt;
}

enum class half_day : std::uint8_t { none, morning, afternoon };

half_day take_half_day(cell_scanner& in) {
  in.skip_spaces();
  auto half = half_day::none;
  if (in.rest.empty() || is_digit(in.rest.front())) {
    return half;
  }
  if (in.take_any({"am", "a.m.", "上午", "早上", "凌晨"})) {
    half = half_day::morning;
  } else if (in.take_any({"pm", "p.m.", "下午"})) {
    half = half_day::afternoon;
  }
  in.skip_spaces();
  return half;
}

// Reads to the end of the text.
std::optional<std::int32_t> take_clock_time(cell_scanner& in) {
  auto half = take_half_day(in);
  auto hour = in.take_number(3);
  auto minute = std::optional{0};
  auto second = std::optional{0};
  auto const digit_follows = [&] { return !in.rest.empty() && is_digit(in.rest.front()); };
  auto has_unit = true;
  if (in.take(":")) {
    auto const size_before = in.rest.size();
    minute = in.take_number(2);
    if (in.take(":")) {
      second = in.take_number(2);
    } else if (size_before - in.rest.size() < 2) {
      return std::nullopt;  // "8:5" may be 8:05, or 8:50 cut short
    }
    if (in.take_any({".0", ",0"})) {
      in.take_while([](char c) { return c == '0'; });
    }
  } else if (in.take_any({"时", "時", "点", "點"})) {
    minute = digit_follows() ? in.take_number(2) : minute;
    if (in.take("分") && digit_follows()) {
      second = in.take_number(2);
      in.take("秒");
    }
  } else {
    has_unit = false;
  }
  half = half == half_day::none ? take_half_day(in) : half;
  if (!in.rest.empty() || !hour || !minute || !second || *minute > 59 || *second > 59 ||
      (!has_unit && half == half_day::none)) {
    return std::nullopt;
  }
  if (half != half_day::none) {
    if (*hour > (half == half_day::morning ? 12 : 23)) {
      return std::nullopt;
    }
    hour = *hour % 12 + (half == half_day::afternoon ? 12 : 0);
  }
  return (*hour * 60 + *minute) * 60 + *second;
}

}  // namespace

cell_value<service_day> parse_date(std::string_view typed) {
  auto const plain = lower_case(half_width(typed));
  auto in = cell_scanner{trim(plain, kWhitespace)};
  // A spreadsheet takes 20261228 for a number, and may give it decimals.
  if (auto const number = parse_whole(in.rest); number && *number > 0) {
    if (auto const day = parse_compact_service_day(std::to_string(*number))) {
      return *day;
    }
    return std::unexpected{*number > 25'000 && *number < 100'000
                               ? "is a spreadsheet's day number; format the cell as a date"sv
                               : kNotADate};
  }
  auto const date = take_written_date(in);
  if (!date) {
    return std::unexpected{date.error()};
  }
  if (!in.rest.empty() && !(in.take_any({" ", "t"}) && take_clock_time(in) == 0)) {
    return std::unexpected{kNotADate};
  }
  if (date->order_is_open) {
    return std::unexpected{"may have the day or the month first; write it as 2026-12-28"sv};
  }
  auto const day =
      parse_service_day(fmt::format("{:04}-{:02}-{:02}", date->year, date->month, date->day));
  if (!day) {
    return std::unexpected{"is not a day of the years 1970 to 2199"sv};
  }
  return *day;
}

cell_value<std::int32_t> parse_time(std::string_view typed) {
  // Nearly every time of a large feed is read here, with no copy.
  auto in = cell_scanner{typed};
  if (auto const time = take_clock_time(in)) {
    return *time;
  }
  auto const plain = lower_case(trim(half_width(typed), kWhitespace));
  in = {plain};
  if (auto const time = take_clock_time(in)) {
    return *time;
  }
  in = {plain};
  if (auto const date = take_written_date(in); date && in.take_any({" ", "t"})) {
    auto const days = days_of_duration(*date);
    auto const time = take_clock_time(in);
    if (days && time && *days * 24 + *time / 3600 <= kCellHoursMax) {
      return *days * 86'400 + *time;
    }
    return std::unexpected{"has a date; write only the time, as in 08:05 or 26:40"sv};
  }
  if (plain.starts_with("0.") && parse_decimal(plain)) {
    return std::unexpected{"is a spreadsheet's fraction of a day; format the cell as a time"sv};
  }
  return std::unexpected{kNotATime};
}

}  // namespace chepiao
