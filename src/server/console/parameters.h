#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "platform/text/scan.h"
#include "server/contract/values.h"

// Conversions of request texts to the domain's values. Refusal: invalid_field, naming `field`.

namespace chepiao::api::console {

// In the order of sheets::language.
inline constexpr auto kSheetLanguages = std::to_array<std::string_view>({"zh", "en"});

// `names` is in the order of the enum.
template <typename Enum, typename Names, typename Projection = std::identity>
result<Enum> enum_named(Names const& names,
                        std::string_view text,
                        std::string_view field,
                        Projection name_of = {}) {
  auto const found = std::ranges::find(names, text, name_of);
  if (found == names.end()) return refuse(refusal_code::invalid_field, std::string{field});
  return static_cast<Enum>(found - names.begin());
}

// parse(text), which returns an optional. Nothing for an absent parameter.
template <typename Parse>
auto parse_parameter(std::optional<contract::text> const& text, char const* field, Parse parse)
    -> result<decltype(parse(*text))> {
  auto value = text ? parse(*text) : std::nullopt;
  if (text && !value) return refuse(refusal_code::invalid_field, field);
  return value;
}

// A number that the contract has as a text, such as a cursor.
inline result<std::optional<std::int64_t>> number_parameter(
    std::optional<contract::text> const& text,
    char const* field,
    std::int64_t min,
    std::int64_t max = std::numeric_limits<std::int64_t>::max()) {
  return parse_parameter(text, field, [&](std::string_view digits) {
    auto const number = parse_integer<std::int64_t>(digits);
    return number >= min && number <= max && !digits.starts_with('-') ? number : std::nullopt;
  });
}

}  // namespace chepiao::api::console
