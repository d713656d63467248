#include "catalog/import/gtfs_value.h"

#include <algorithm>

#include "platform/text/ascii.h"
#include "platform/text/half_width.h"

namespace chepiao {
namespace {

constexpr std::size_t kLettersMax = 3;
constexpr std::size_t kNumberDigitsMax = 5;
// French regional trains have six.
constexpr std::size_t kHeadsignDigitsMax = 6;

bool is_digits(std::string_view text, std::size_t digits_max) {
  return !text.empty() && text.size() <= digits_max && std::ranges::all_of(text, is_digit);
}

std::size_t leading_capitals(std::string_view text) {
  return static_cast<std::size_t>(std::ranges::find_if_not(text, is_upper) - text.begin());
}

}  // namespace

cell_value<std::int32_t> parse_gtfs_time(std::string_view text) {
  if (text.empty() || text.starts_with('-')) {
    return kNoTime;
  }
  return parse_time(text);
}

std::optional<currency> parse_gtfs_currency(std::string_view text) {
  auto const code = upper_case(half_width(text));
  if (code.size() != 3 || !std::ranges::all_of(code, is_upper)) {
    return std::nullopt;
  }
  return currency{{code[0], code[1], code[2]}};
}

std::string_view without_zero_decimals(std::string_view text) {
  if (!text.ends_with(".0")) {
    return text;
  }
  auto const whole = text.substr(0, text.size() - 2);
  return is_digits(whole, whole.size()) ? whole : text;
}

bool looks_like_public_number(std::string_view text) {
  auto const letters = leading_capitals(text);
  return letters <= kLettersMax && is_digits(text.substr(letters), kNumberDigitsMax);
}

bool headsign_is_number(std::string_view text) {
  constexpr auto kSuffix = std::string_view{"次"};
  if (text.ends_with(kSuffix)) {
    text.remove_suffix(kSuffix.size());
  }
  auto const letters = leading_capitals(text);
  return letters <= kLettersMax && is_digits(trim(text.substr(letters), " "), kHeadsignDigitsMax);
}

bool is_pseudo_trip(std::string_view trip_id) {
  return trip_id.starts_with("DUMMY_LINE_") || trip_id.ends_with("(全线)");
}

}  // namespace chepiao
