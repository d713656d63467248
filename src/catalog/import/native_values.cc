#include "catalog/import/native_values.h"

#include <cmath>
#include <string>

#include <fmt/format.h>

#include "catalog/timetable/builder.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"

namespace chepiao {

bool is_placeholder(std::string_view text) {
  if (!text.empty() && is_digit(text.front())) {
    return false;
  }
  return half_width(text).find_first_not_of("-: ") == std::string::npos;
}

cell_value<std::int32_t> parse_day_time(std::string_view text) {
  auto const time = parse_time(text);
  if (time && *time >= timetable_builder::kLatestTimeS) {
    return std::unexpected{"is 14 days or more after the start of the first day"};
  }
  return time;
}

cell_value<std::int32_t> parse_kilometres(std::string_view text, comma_use commas) {
  constexpr auto kKilometresLimit = 100'000.0;
  auto const number = parse_decimal(text, commas);
  if (!number) {
    return std::unexpected{number.error()};
  }
  auto const kilometres = number->to_double();
  if (kilometres < 0 || kilometres >= kKilometresLimit) {
    return std::unexpected{"is not between 0 and 99999"};
  }
  return static_cast<std::int32_t>(std::lround(kilometres * 1'000));
}

std::expected<std::optional<geo_point>, std::string> parse_location(std::string_view latitude,
                                                                    std::string_view longitude) {
  if (latitude.empty() && longitude.empty()) {
    return std::nullopt;
  }
  auto const north = parse_decimal(latitude, comma_use::decimal);
  auto const east = parse_decimal(longitude, comma_use::decimal);
  if (!north || !east || std::abs(north->to_double()) > 90 || std::abs(east->to_double()) > 180) {
    return std::unexpected{
        fmt::format(R"("{}", "{}" are not degrees and are not used)", latitude, longitude)};
  }
  if (north->units == 0 && east->units == 0) {
    return std::nullopt;
  }
  return geo_point{north->to_double(), east->to_double()};
}

}  // namespace chepiao
