#pragma once

#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/service_day.h"

// Parsers of values as people and spreadsheets write them. All take full-width characters, read
// the whole text, and refuse an empty one.

namespace chepiao {

// A value, or why the text is none. The cause is a constant that continues a sentence about the
// text: `"01/02/2026" ` + cause. It says how to write the value instead.
template <typename Value>
using cell_value = std::expected<Value, std::string_view>;

// "2026-12-28", "2026/12/28", "2026.1.5", "2026年12月28日", "20261228", "28.12.2026",
// "28-Dec-2026", each also with the time 0:00. "28/12/2026" and "12/28/2026" are read, since only
// one order fits; "01/02/2026" and two-digit years are refused.
cell_value<service_day> parse_date(std::string_view);

// Seconds after the start of the day, up to 999:59:59: "8:00", "8:00:00", "26:40", "9:10:00 AM",
// "下午3:05", "8时05分", and a spreadsheet's "1900-01-01 2:40" for 26:40.
cell_value<std::int32_t> parse_time(std::string_view);

// How to read "1,234", the only form in which a comma can mean either.
enum class comma_use : std::uint8_t {
  unknown,  // refuse it
  decimal,  // 1.234: the file has semicolons, or the value cannot reach 1000
};

// An exact decimal number, units / 10^decimals, with the decimals as written: "12.50" is {1250, 2}.
struct decimal_number {
  std::int64_t units = 0;
  int decimals = 0;

  double to_double() const;
  bool operator==(decimal_number const&) const = default;
};

// "12.5", "12,50", "-3", "1,234.50", "1.234,50", "1 234,5", "1'234", "1.5E+3". A single point is
// always a decimal point. Decimals beyond 18 significant digits are dropped.
cell_value<decimal_number> parse_decimal(std::string_view, comma_use = comma_use::unknown);

// The number times 10^decimals: "12,5" with 2 is 1250. Refuses a number that would need rounding.
cell_value<std::int64_t> parse_scaled(std::string_view,
                                      int decimals,
                                      comma_use = comma_use::unknown);

// "7", "-7", "1.0", "1,0", "55,300". Refuses "1,000" and "1.000", which may be 1 or 1000.
cell_value<std::int64_t> parse_whole(std::string_view);

// 1/0, true/false, yes/no, y/n, 是/否, in any case.
cell_value<bool> parse_flag(std::string_view);

// The non-empty items of a list in half-width form, trimmed. Items are separated by commas,
// semicolons, '|', "、", line ends and any character of `more_separators`.
std::vector<std::string> split_list(std::string_view, std::string_view more_separators = " ");

// The detail of a finding about a value: `arrive "8h" is not a time; write it as 08:05`.
std::string value_problem(std::string_view column, std::string_view text, std::string_view cause);

}  // namespace chepiao
