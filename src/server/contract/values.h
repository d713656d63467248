#pragma once

#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include <boost/json/value.hpp>

#include "platform/base/instant.h"
#include "platform/base/service_day.h"

// The member types of the structs that are generated from the API contract (openapi/README.md).

namespace chepiao::api::contract {

// A JSON string. Unlike std::string, a designated initializer can make it from a view.
struct text : std::string {
  text() = default;
  text(std::string value) : std::string{std::move(value)} {}
  text(std::string_view value) : std::string{value} {}
  text(char const* value) : std::string{value} {}
};

// A JSON integer. A designated initializer can make it from any integer type.
class integer {
 public:
  constexpr integer() = default;
  template <std::integral Value>
  constexpr integer(Value value)
      : value_{static_cast<std::int64_t>(value)}, is_signed_{std::is_signed_v<Value>} {}

  // So that an unsigned value from 2^63 on is not written as a negative one.
  constexpr bool is_signed() const { return is_signed_; }
  constexpr operator std::int64_t() const { return value_; }
  // The contract's bounds must keep it within the range of `Value`.
  template <typename Value>
  constexpr Value as() const {
    return static_cast<Value>(value_);
  }

 private:
  std::int64_t value_ = 0;
  bool is_signed_ = true;
};

// An RFC 3339 time. With an offset it shows milliseconds only if it has any.
struct timestamp {
  instant at;
  std::optional<seconds> offset;

  // Always with milliseconds, and "Z".
  static timestamp utc(instant time) { return {time, std::nullopt}; }
  static timestamp whole_seconds(instant time, seconds utc_offset) {
    return {std::chrono::floor<seconds>(time), utc_offset};
  }
};

// Valid JSON from one of the handwritten writers of searches and orders.
struct rendered_json {
  std::string json;
};

// A JSON object with arbitrary keys, in order.
template <typename Value>
using dictionary = std::vector<std::pair<text, Value>>;

// What the reader requires of one value.
struct constraints {
  // Of a number, the characters of a text, or the elements of a list.
  std::int64_t min = std::numeric_limits<std::int64_t>::min();
  std::int64_t max = std::numeric_limits<std::int64_t>::max();
  std::size_t bytes_max = std::numeric_limits<std::size_t>::max();
  std::string_view choices = {};  // one a line; empty: any text
  bool empty_is_absent = false;
  bool is_unindexed = false;  // the path of a list's element has no [index]
};

// convert(element) for each element, with strings as `text` and integers as `integer`.
template <typename Range, typename Convert = std::identity>
auto list_of(Range&& range, Convert const& convert = {}) {
  using made = std::remove_cvref_t<decltype(std::invoke(convert, *std::begin(range)))>;
  using element = std::conditional_t<
      std::is_convertible_v<made, std::string_view>, text,
      std::conditional_t<std::integral<made> && !std::same_as<made, bool>, integer, made>>;
  auto out = std::vector<element>{};
  for (auto const& each : range) {
    out.push_back(std::invoke(convert, each));
  }
  return out;
}

inline std::optional<text> unless_empty(std::string_view value) {
  return value.empty() ? std::nullopt : std::optional<text>{value};
}

template <typename Value>
std::optional<Value> only_if(bool condition, Value value) {
  return condition ? std::optional<Value>{std::move(value)} : std::nullopt;
}

}  // namespace chepiao::api::contract
