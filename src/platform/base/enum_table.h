#pragma once

#include <array>
#include <cstddef>
#include <functional>
#include <string_view>
#include <utility>

// Tables keyed by an enum, which fail to compile when an enumerator has no entry. The enumerators
// must be numbered from zero without gaps. Let std::to_array count the entries: an array of a given
// size fills in the missing ones.

namespace chepiao {
namespace enum_detail {

// gcc and clang print an enumerator by its name, and any other value as a cast: "(color)7".
template <auto Value>
consteval bool is_enumerator() {
  auto const signature = std::string_view{__PRETTY_FUNCTION__};
  return signature[signature.find_last_not_of("0123456789]")] != ')';
}

template <typename Enum, std::size_t Counted = 0>
consteval std::size_t count_enumerators() {
  if constexpr (is_enumerator<static_cast<Enum>(Counted)>()) {
    return count_enumerators<Enum, Counted + 1>();
  } else {
    static_assert(Counted > 0, "the enumerators must start at zero");
    return Counted;
  }
}

}  // namespace enum_detail

template <typename Enum>
inline constexpr std::size_t kEnumCount = enum_detail::count_enumerators<Enum>();

template <typename Enum>
inline constexpr auto kEnumValues = [] {
  auto all = std::array<Enum, kEnumCount<Enum>>{};
  for (auto i = std::size_t{0}; i < all.size(); ++i) {
    all[i] = static_cast<Enum>(i);
  }
  return all;
}();

// The entry of a table that is in the order of the enumerators. Throws std::out_of_range for a
// value that is no enumerator, as one from a damaged store may be.
template <typename Entry, std::size_t Size, typename Enum>
  requires(Size == kEnumCount<Enum>)
constexpr Entry const& enum_entry(std::array<Entry, Size> const& table, Enum key) {
  return table.at(static_cast<std::size_t>(key));
}

// Whether the rows' keys are all the enumerators, in order. For a static_assert.
template <typename Row, std::size_t Size, typename Key>
consteval bool covers_enum(std::array<Row, Size> const& rows, Key key_of) {
  for (auto i = std::size_t{0}; i < Size; ++i) {
    if (static_cast<std::size_t>(std::invoke(key_of, rows[i])) != i) return false;
  }
  return Size == kEnumCount<std::remove_cvref_t<std::invoke_result_t<Key, Row>>>;
}

// The same for pairs of a name and its enumerator.
template <typename Enum, std::size_t Size>
consteval bool covers_enum(std::array<std::pair<std::string_view, Enum>, Size> const& names) {
  return covers_enum(names, &std::pair<std::string_view, Enum>::second);
}

}  // namespace chepiao
