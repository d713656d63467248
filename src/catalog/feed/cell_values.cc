#include "catalog/feed/cell_values.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>

#include <fmt/format.h>

#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/scan.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

using namespace std::string_view_literals;

constexpr auto kNotANumber = "is not a number; write digits with no unit, as in 12.5"sv;
constexpr auto kNumberTooLarge = "is too large"sv;
constexpr auto kUnitsMax = std::int64_t{999'999'999'999'999'999};

bool only_digits(std::string_view text) {
  return std::ranges::all_of(text, is_digit);
}

// The form of "1,234" and "12.500", in which the mark may be a thousands separator.
bool may_be_thousands(std::string_view text, char mark) {
  auto const at = text.find(mark);
  return at >= 1 && at <= 3 && text.size() == at + 4 && text.front() != '0' &&
         only_digits(text.substr(0, at)) && only_digits(text.substr(at + 1));
}

// The digits of "1234", "1,234" or "1 234 567".
std::optional<std::string> without_grouping(std::string_view text) {
  auto const first = text.find_first_not_of("0123456789");
  auto digits = std::string{text.substr(0, first)};
  if (first == std::string_view::npos) {
    return digits;
  }
  auto const mark = text[first];
  if (first < 1 || first > 3 || !",.' "sv.contains(mark)) {
    return std::nullopt;
  }
  for (text.remove_prefix(first); !text.empty(); text.remove_prefix(4)) {
    if (text.size() < 4 || text.front() != mark || !only_digits(text.substr(1, 3))) {
      return std::nullopt;
    }
    digits += text.substr(1, 3);
  }
  return digits;
}

cell_value<decimal_number> unsigned_decimal(std::string_view text) {
  auto mark = text.find_last_of(",.");
  if (mark != std::string_view::npos && text.find(text[mark]) != mark) {
    mark = std::string_view::npos;  // a mark that repeats separates thousands
  }
  auto const whole = without_grouping(text.substr(0, mark));
  auto const fraction = mark == std::string_view::npos ? ""sv : text.substr(mark + 1);
  if (!whole || !only_digits(fraction) || (whole->empty() && fraction.empty())) {
    return std::unexpected{kNotANumber};
  }
  auto out = decimal_number{};
  for (auto const digit : *whole) {
    if (out.units > kUnitsMax / 10) {
      return std::unexpected{kNumberTooLarge};
    }
    out.units = out.units * 10 + (digit - '0');
  }
  for (auto const digit : fraction) {
    if (out.units > kUnitsMax / 10) {
      break;
    }
    out.units = out.units * 10 + (digit - '0');
    ++out.decimals;
  }
  return out;
}

cell_value<std::int64_t> rescaled(decimal_number number, int decimals) {
  for (; number.decimals > decimals; --number.decimals) {
    if (number.units % 10 != 0) {
      return std::unexpected{decimals == 0 ? "is not a whole number"sv
                                           : "has too many decimals; round it"sv};
    }
    number.units /= 10;
  }
  for (; number.decimals < decimals; ++number.decimals) {
    if (std::abs(number.units) > kUnitsMax / 10) {
      return std::unexpected{kNumberTooLarge};
    }
    number.units *= 10;
  }
  return number.units;
}

// Removes a sign and returns it as 1 or -1.
int take_sign(std::string_view& text) {
  auto const negative = text.starts_with('-');
  text.remove_prefix(negative || text.starts_with('+') ? 1 : 0);
  return negative ? -1 : 1;
}

}  // namespace

double decimal_number::to_double() const {
  return static_cast<double>(static_cast<long double>(units) / std::pow(10.0L, decimals));
}

cell_value<decimal_number> parse_decimal(std::string_view typed, comma_use commas) {
  auto const plain = half_width(typed);
  auto text = trim(plain, kWhitespace);
  auto const sign = take_sign(text);
  if (commas == comma_use::unknown && may_be_thousands(text, ',')) {
    return std::unexpected{
        "has a comma that may mark thousands or decimals; write it as 1234 or 1.234"sv};
  }
  auto exponent = 0;
  if (auto const e = text.find_first_of("eE"); e != std::string_view::npos) {
    auto power = text.substr(e + 1);
    auto const power_sign = take_sign(power);
    if (power.empty() || power.size() > 3 || !only_digits(power)) {
      return std::unexpected{kNotANumber};
    }
    exponent = power_sign * *parse_integer<int>(power);
    text = text.substr(0, e);
  }
  auto number = unsigned_decimal(text);
  if (!number) {
    return number;
  }
  number->units *= sign;
  number->decimals -= exponent;
  if (number->decimals >= 0) {
    return number;
  }
  auto const whole = rescaled(*number, 0);
  if (!whole) {
    return std::unexpected{whole.error()};
  }
  return decimal_number{*whole, 0};
}

cell_value<std::int64_t> parse_scaled(std::string_view text, int decimals, comma_use commas) {
  if (auto const whole = parse_integer<std::int32_t>(text)) {
    return rescaled({*whole, 0}, decimals);
  }
  auto const number = parse_decimal(text, commas);
  if (!number) {
    return std::unexpected{number.error()};
  }
  return rescaled(*number, decimals);
}

cell_value<std::int64_t> parse_whole(std::string_view typed) {
  if (auto const whole = parse_integer<std::int64_t>(typed)) {
    return *whole;
  }
  auto const plain = half_width(typed);
  auto text = trim(plain, kWhitespace);
  auto const sign = take_sign(text);
  auto const has_comma = may_be_thousands(text, ',');
  if ((has_comma || may_be_thousands(text, '.')) && text.ends_with("000")) {
    return std::unexpected{"may have thousands or decimals; write it with digits only"sv};
  }
  if (has_comma) {
    return sign * *parse_integer<std::int64_t>(*without_grouping(text));
  }
  auto const number = parse_scaled(plain, 0);
  if (!number && number.error() == kNotANumber) {
    return std::unexpected{"is not a whole number; write it with digits only"sv};
  }
  return number;
}

cell_value<bool> parse_flag(std::string_view typed) {
  static constexpr auto kYes = std::array{"1"sv, "true"sv, "yes"sv, "y"sv, "是"sv};
  static constexpr auto kNo = std::array{"0"sv, "false"sv, "no"sv, "n"sv, "否"sv};
  auto const word = lower_case(trim(half_width(typed), kWhitespace));
  auto const is_yes = std::ranges::find(kYes, word) != kYes.end();
  if (is_yes || std::ranges::find(kNo, word) != kNo.end()) {
    return is_yes;
  }
  if (auto const number = parse_scaled(word, 0, comma_use::decimal);
      number && (*number == 0 || *number == 1)) {
    return *number == 1;
  }
  return std::unexpected{"is neither yes nor no; write 1 or 0"sv};
}

std::vector<std::string> split_list(std::string_view typed, std::string_view more_separators) {
  auto const plain = half_width(typed);
  auto const separators = std::string{",;|\r\n"}.append(more_separators);
  auto out = std::vector<std::string>{};
  for (auto rest = std::string_view{plain}; !rest.empty();) {
    auto const end = std::min(rest.find_first_of(separators), rest.size());
    if (auto const item = trim(rest.substr(0, end), kWhitespace); !item.empty()) {
      out.emplace_back(item);
    }
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return out;
}

std::string value_problem(std::string_view column, std::string_view text, std::string_view cause) {
  return fmt::format("{} \"{}\" {}", column, blank_controls(shortened(text, 60)), cause);
}

}  // namespace chepiao
