#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "agency/dispatch/ids.h"

// Numbers as callers see them: "T17" a task, "L42" a lease, "17" a terminal.

namespace chepiao::api::cloud {

// Digits, as they would be written: there is one way to say a number.
inline std::optional<std::uint64_t> number_in(std::string_view text) {
  auto out = std::uint64_t{};
  auto const* const end = text.data() + text.size();
  auto const read = std::from_chars(text.data(), end, out);
  auto const is_number = read.ec == std::errc{} && read.ptr == end && !text.starts_with('0');
  return is_number ? std::optional{out} : std::nullopt;
}

template <typename Id>
std::optional<Id> id_in(std::string_view text) {
  auto const letter = std::string_view{std::is_same_v<Id, agency::task_id>    ? "T"
                                       : std::is_same_v<Id, agency::lease_id> ? "L"
                                                                              : ""};
  auto const number =
      text.starts_with(letter) ? number_in(text.substr(letter.size())) : std::nullopt;
  return number && std::in_range<std::underlying_type_t<Id>>(*number) ? std::optional{Id(*number)}
                                                                      : std::nullopt;
}

inline std::string text_of(agency::task_id id) {
  return "T" + std::to_string(std::to_underlying(id));
}
inline std::string text_of(agency::lease_id id) {
  return "L" + std::to_string(std::to_underlying(id));
}
inline std::string text_of(agency::terminal_id id) {
  return std::to_string(std::to_underlying(id));
}

}  // namespace chepiao::api::cloud
