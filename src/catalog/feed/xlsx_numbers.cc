#include "catalog/feed/xlsx_numbers.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cmath>

#include <fmt/format.h>

#include "platform/text/ascii.h"
#include "platform/text/scan.h"

namespace chepiao {
namespace {

constexpr double kLastDaySerial = 2'958'465;  // 9999-12-31
// Below this a serial is a duration; it also keeps clear of Excel's 29 February 1900.
constexpr std::int64_t kFirstDateSerial = 61;

// The letters and signs of a format's first section, without literals, colours and locales.
std::string format_symbols(std::string_view code) {
  auto out = std::string{};
  for (auto i = std::size_t{0}; i < code.size() && code[i] != ';'; ++i) {
    auto const c = code[i];
    if (c == '"' || c == '[') {
      auto const end = std::min(code.find(c == '"' ? '"' : ']', i + 1), code.size());
      auto const inside = lower_case(code.substr(i + 1, end - i - 1));
      if (c == '[' && !inside.empty() && trim(inside, "hms").empty()) {
        out += 'h';  // elapsed time
      }
      i = end;
    } else if (c == '\\' || c == '_' || c == '*') {
      ++i;
    } else {
      out += to_lower(c);
    }
  }
  return out;
}

// Whether the first section of a format shows a currency beside the number as it is stored.
bool shows_currency(std::string_view code) {
  constexpr auto kSigns = std::to_array<std::string_view>(
      {"$",  "¥",  "￥", "€",  "£",  "₩",  "₹",  "₽",  "₺",  "₫",   "฿",  "₱",  "₪", "元",
       "圆", "圓", "円", "块", "kr", "Fr", "zł", "Kč", "Ft", "lei", "Rp", "RM", "Rs"});
  auto shown = std::string{};
  for (auto rest = code.substr(0, code.find(';')); !rest.empty();) {
    shown += take_field(rest, '[');
    // "[$€-407]" is a currency with its locale, and "[$-409]" only a locale.
    auto const bracket = take_field(rest, ']');
    if (bracket.starts_with('$') && bracket.size() > 1 && bracket[1] != '-') {
      shown += '$';
    }
  }
  // 0"."00 shows a number of minor units as major ones.
  if (shown.contains("\".\"0") || shown.contains("\\.0")) {
    return false;
  }
  std::erase(shown, '\\');
  // A word of three capitals, as in ISO 4217; "GENERAL" is none.
  auto word = std::string{};
  auto has_code = false;
  for (auto const c : shown + ' ') {
    has_code |= !is_upper(c) && word.size() == 3 && word != "FEN";
    if (is_upper(c)) {
      word += c;
    } else {
      word.clear();
    }
  }
  return has_code ||
         std::ranges::any_of(kSigns, [&](std::string_view sign) { return shown.contains(sign); });
}

std::string serial_clock_text(std::int64_t seconds) {
  return fmt::format("{:02}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
}

std::string serial_text(double serial, bool dates_from_1904) {
  namespace chrono = std::chrono;
  auto const seconds = static_cast<std::int64_t>(std::llround(serial * 86'400));
  auto const days = seconds / 86'400;
  if (days < kFirstDateSerial) {
    return serial_clock_text(seconds);
  }
  auto const epoch = dates_from_1904 ? chrono::year{1904} / 1 / 1 : chrono::year{1899} / 12 / 30;
  auto const date = chrono::year_month_day{chrono::sys_days{epoch} + chrono::days{days}};
  auto text =
      fmt::format("{}-{:02}-{:02}", int{date.year()}, unsigned{date.month()}, unsigned{date.day()});
  if (seconds % 86'400 != 0) {
    text += ' ' + serial_clock_text(seconds % 86'400);
  }
  return text;
}

}  // namespace

// ECMA-376 part 1, 18.8.30; 27 to 36 and 50 to 58 are the East Asian dates and times.
number_format builtin_number_format(int id) {
  if ((id >= 14 && id <= 22) || (id >= 27 && id <= 36) || (id >= 45 && id <= 47) ||
      (id >= 50 && id <= 58)) {
    return {number_format::kind::date_or_time};
  }
  if ((id >= 5 && id <= 8) || id == 42 || id == 44) {
    return {.cents = id == 7 || id == 8 || id == 44, .is_money = true};
  }
  if (id == 2 || id == 4 || id == 39 || id == 40 || id == 43) {
    return {.cents = true};
  }
  return {id == 9 || id == 10 ? number_format::kind::percent : number_format::kind::plain};
}

number_format custom_number_format(std::string_view code) {
  auto const symbols = format_symbols(code);
  if (symbols.find_first_of("ymdhs") != std::string::npos && symbols != "standard") {
    return {number_format::kind::date_or_time};
  }
  if (symbols.contains('%')) {
    return {number_format::kind::percent};
  }
  return {.digits = trim(symbols, "0").empty() ? std::min<std::size_t>(symbols.size(), 32) : 0,
          .cents = symbols.contains(".00") && !symbols.contains(".000"),
          .is_money = shows_currency(code)};
}

std::string number_cell_text(std::string_view stored, number_format format, bool dates_from_1904) {
  auto value = 0.0;
  auto const [end, error] = std::from_chars(stored.data(), stored.data() + stored.size(), value);
  if (error != std::errc{} || end != stored.data() + stored.size() || !std::isfinite(value)) {
    return std::string{stored};
  }
  if (format.shows == number_format::kind::date_or_time && value >= 0 && value <= kLastDaySerial) {
    return serial_text(value, dates_from_1904);
  }
  if (format.shows == number_format::kind::percent) {
    return fmt::format("{:.15g}%", value * 100);
  }
  auto const is_digits = [](std::string_view text) { return std::ranges::all_of(text, is_digit); };
  auto text = is_digits(stored) ? std::string{stored} : fmt::format("{:.15g}", value);
  if (text.size() < format.digits && is_digits(text)) {
    text.insert(0, format.digits - text.size(), '0');
  }
  return format.cents && is_digits(text) ? text + ".00" : text;
}

}  // namespace chepiao
