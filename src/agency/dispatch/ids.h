#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string_view>

namespace chepiao::agency {

// In order of acceptance, from 1. Text form outside: "T17".
enum class task_id : std::uint64_t {};
// One host session that an agency runs. From 1; never given to another terminal.
enum class terminal_id : std::uint32_t {};
// One taking of one task by one terminal. Rises for ever, so that who comes late is known by it.
enum class lease_id : std::uint64_t {};
// Terminals that are chosen together. 0: none.
enum class terminal_group : std::uint32_t {};

// An agency's office at the host: three capital letters and three digits, "BJP001".
struct office_no {
  std::array<char, 6> code{};
  friend auto operator<=>(office_no const&, office_no const&) = default;
  std::string_view text() const { return {code.data(), code.size()}; }
  static std::optional<office_no> parse(std::string_view);
};

// A booking's name at a host (PNR): five or six capital letters or digits, "KQ7F3M".
struct locator {
  std::array<char, 6> code{};  // one of five characters ends with a zero byte
  friend auto operator<=>(locator const&, locator const&) = default;
  std::string_view text() const { return {code.data(), code.size() - (code.back() == 0 ? 1 : 0)}; }
  static std::optional<locator> parse(std::string_view);
  // Only the form that this server's host gives out: a letter, then five letters or digits.
  static std::optional<locator> parse_rail(std::string_view);
};

// What a task costs can be less than a cent: hundredths of a minor unit, 0.0001 CNY.
enum class fine_units : std::int64_t {};
constexpr std::int64_t count(fine_units amount) {
  return static_cast<std::int64_t>(amount);
}
constexpr fine_units operator+(fine_units a, fine_units b) {
  return fine_units{count(a) + count(b)};
}
constexpr fine_units operator-(fine_units a, fine_units b) {
  return fine_units{count(a) - count(b)};
}

}  // namespace chepiao::agency
