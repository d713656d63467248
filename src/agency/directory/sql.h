#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "platform/base/instant.h"
#include "platform/db/sqlite.h"

// Values on their way into and out of agency.db.

namespace chepiao::offices::sql {

template <typename Number>
  requires std::integral<Number> || std::is_enum_v<Number>
void bind_value(sqlite::statement& to, int position, Number value) {
  to.bind(position, static_cast<std::int64_t>(value));
}
inline void bind_value(sqlite::statement& to, int position, std::string_view value) {
  to.bind_in_place(position, value);
}
inline void bind_value(sqlite::statement& to, int position, std::string const& value) {
  to.bind_in_place(position, value);
}
inline void bind_value(sqlite::statement& to, int position, std::span<std::byte const> value) {
  to.bind_blob(position, value);
}
inline void bind_value(sqlite::statement& to, int position, instant value) {
  to.bind(position, std::int64_t{value.time_since_epoch().count()});
}
template <typename Value>
void bind_value(sqlite::statement& to, int position, std::optional<Value> const& value) {
  value ? bind_value(to, position, *value) : static_cast<void>(to.bind_null(position));
}

// Runs one statement with these values in place of its question marks.
template <typename... Values>
void run(sqlite::connection& db, std::string_view text, Values const&... values) {
  auto statement = db.prepare(text);
  auto position = 0;
  (bind_value(statement, ++position, values), ...);
  statement.run();
}

inline std::string text(sqlite::statement const& from, int column) {
  return std::string{from.text(column)};
}
inline std::vector<std::byte> bytes(sqlite::statement const& from, int column) {
  auto const all = from.blob(column);
  return {all.begin(), all.end()};
}
template <typename Number>
Number number(sqlite::statement const& from, int column) {
  return static_cast<Number>(from.integer(column));
}
inline instant time(sqlite::statement const& from, int column) {
  return instant{milliseconds{from.integer(column)}};
}
inline std::optional<instant> time_if_any(sqlite::statement const& from, int column) {
  return from.is_null(column) ? std::nullopt : std::optional{time(from, column)};
}

// The next number of that kind, from 1: also what was dropped keeps its own.
std::uint64_t next_number(sqlite::connection&, std::string_view kind);

}  // namespace chepiao::offices::sql
