#include "catalog/fare/fare_names.h"

#include <array>
#include <utility>

#include "catalog/feed/cell_values.h"

namespace chepiao {
namespace {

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

}  // namespace

std::optional<passenger_type> passenger_by_name(std::string_view name) {
  constexpr auto kNames = std::to_array<std::pair<std::string_view, passenger_type>>({
      {"adult", passenger_type::adult},
      {"child", passenger_type::child},
      {"student", passenger_type::student},
      {"disabled", passenger_type::disabled},
  });
  return by_name(kNames, name);
}

std::optional<seat_position> berth_by_name(std::string_view name) {
  constexpr auto kNames = std::to_array<std::pair<std::string_view, seat_position>>({
      {"lower", seat_position::lower_berth},
      {"middle", seat_position::middle_berth},
      {"upper", seat_position::upper_berth},
  });
  return by_name(kNames, name);
}

std::optional<std::int32_t> clock_time(std::string_view text) {
  constexpr auto kDay = 86'400;
  auto const made = parse_time(text);
  return made && *made <= kDay ? std::optional{*made} : std::nullopt;
}

}  // namespace chepiao
