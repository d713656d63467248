#include "catalog/fare/fare_names.h"

#include <utility>

#include "catalog/feed/cell_values.h"
#include "platform/base/enum_table.h"

namespace chepiao {
namespace {

constexpr auto kFarePassengerNames = std::to_array<std::pair<std::string_view, passenger_type>>({
    {"adult", passenger_type::adult},
    {"child", passenger_type::child},
    {"student", passenger_type::student},
    {"disabled", passenger_type::disabled},
});
static_assert(covers_enum(kFarePassengerNames));

constexpr auto kFareBerthNames = std::to_array<std::pair<std::string_view, seat_position>>({
    {"lower", seat_position::lower_berth},
    {"middle", seat_position::middle_berth},
    {"upper", seat_position::upper_berth},
});

template <typename Value, std::size_t Size>
std::optional<Value> by_name(std::array<std::pair<std::string_view, Value>, Size> const& names,
                             std::string_view name) {
  for (auto const& [text, value] : names) {
    if (text == name) {
      return value;
    }
  }
  return std::nullopt;
}

template <typename Value, std::size_t Size>
std::string_view name_in(std::array<std::pair<std::string_view, Value>, Size> const& names,
                         Value wanted) {
  for (auto const& [text, value] : names) {
    if (value == wanted) {
      return text;
    }
  }
  return {};
}

}  // namespace

std::optional<passenger_type> passenger_by_name(std::string_view name) {
  return by_name(kFarePassengerNames, name);
}

std::optional<seat_position> berth_by_name(std::string_view name) {
  return by_name(kFareBerthNames, name);
}

std::string_view passenger_name(passenger_type type) {
  return name_in(kFarePassengerNames, type);
}

std::string_view berth_name(seat_position berth) {
  return name_in(kFareBerthNames, berth);
}

std::optional<std::int32_t> clock_time(std::string_view text) {
  constexpr auto kDaySeconds = 86'400;
  auto const made = parse_time(text);
  return made && *made <= kDaySeconds ? std::optional{*made} : std::nullopt;
}

}  // namespace chepiao
