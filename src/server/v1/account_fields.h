#pragma once

#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "server/contract/values.h"

// Fields that the endpoints of one's own account share.

namespace chepiao::api::v1 {

// A text that another field makes necessary. Otherwise it is ignored, so the contract leaves it
// unchecked.
inline result<std::string> dependent_text(std::optional<boost::json::value> const& value,
                                          std::string field,
                                          std::size_t bytes_max) {
  auto const* const text = value ? value->if_string() : nullptr;
  if (text == nullptr || text->empty() || text->size() > bytes_max) {
    return refuse(refusal_code::invalid_field, std::move(field));
  }
  return std::string{std::string_view{*text}};
}

template <typename Id>
std::string to_hex_id(Id id) {
  auto out = std::string{};
  append_hex(out, std::to_underlying(id));
  return out;
}

template <typename Id>
result<Id> from_hex_id(std::string_view text, refusal_id if_malformed) {
  constexpr auto kIdDigits = std::size_t{16};
  auto id = std::uint64_t{0};
  if (text.size() != kIdDigits ||
      std::from_chars(text.begin(), text.end(), id, 16).ptr != text.end()) {
    return refuse(if_malformed);
  }
  return Id{id};
}

}  // namespace chepiao::api::v1
