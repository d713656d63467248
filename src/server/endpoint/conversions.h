#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <string_view>
#include <utility>

#include "platform/base/enum_table.h"
#include "platform/base/result.h"
#include "platform/i18n/operator_wording.h"
#include "platform/text/scan.h"
#include "server/contract/values.h"

// Conversions between the contract's texts and the domains' values. Refusal: invalid_field, naming
// `field`.

namespace chepiao::api {

// The value of parse(text), which returns an optional.
template <typename Parse>
auto parsed(std::string_view text, Parse const& parse, char const* field)
    -> result<typename decltype(parse(text))::value_type> {
  if (auto value = parse(text)) return *std::move(value);
  return refuse(refusal_code::invalid_field, field);
}

// The same for a field that may be absent.
template <typename Parse>
auto parsed_if(std::optional<contract::text> const& text, Parse const& parse, char const* field)
    -> result<decltype(parse(*text))> {
  if (!text) return std::nullopt;
  return parsed(*text, parse, field);
}

// A parser for an enum. `names` is in the enum's order, and outlives the parser. Reports
// append values of their own.
template <typename Enum, typename Projection = std::identity>
auto enum_parser(auto const& names, Projection projection = {}) {
  static_assert(std::tuple_size_v<std::remove_cvref_t<decltype(names)>> >= kEnumCount<Enum>);
  return [&names, projection](std::string_view name) {
    auto const at = std::ranges::find(names, name, projection);
    return at == names.end() ? std::nullopt : std::optional{static_cast<Enum>(at - names.begin())};
  };
}

// A number that the contract has as a text, such as a cursor.
inline result<std::optional<std::int64_t>> number_parameter(
    std::optional<contract::text> const& text,
    char const* field,
    std::int64_t min,
    std::int64_t max = std::numeric_limits<std::int64_t>::max()) {
  auto const parse = [&](std::string_view digits) {
    auto const number = parse_integer<std::int64_t>(digits);
    return number >= min && number <= max && !digits.starts_with('-') ? number : std::nullopt;
  };
  return parsed_if(text, parse, field);
}

// For a code that the contract has checked. An absent one means the default for staff.
template <typename Language>
Language language_from_code(std::optional<contract::text> const& code) {
  return parse_language(code.value_or("")).value_or(default_staff_language());
}

// The same for a passenger, for whom an absent one means the operator's default.
inline language passenger_language(std::optional<contract::text> const& code) {
  return parse_language(code.value_or("")).value_or(default_language());
}

}  // namespace chepiao::api
