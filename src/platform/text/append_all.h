#pragma once

#include <algorithm>
#include <concepts>
#include <cstddef>
#include <string>
#include <string_view>

#include <fmt/format.h>

namespace chepiao {
namespace append_detail {

inline std::string_view text_of(std::string_view text) {
  return text;
}

template <std::size_t Size>
std::string_view text_of(char const (&literal)[Size]) {
  return {literal, Size - 1};
}

template <std::integral Integer>
  requires(sizeof(Integer) > 1)
fmt::format_int text_of(Integer value) {
  return fmt::format_int{value};
}

template <typename... Text>
void append_texts(std::string& out, Text const&... texts) {
  auto const old_size = out.size();
  auto const size = (old_size + ... + texts.size());
  out.resize_and_overwrite(size, [&](char* data, std::size_t) {
    auto* at = data + old_size;
    ((at = std::copy_n(texts.data(), texts.size(), at)), ...);
    return size;
  });
}

}  // namespace append_detail

// Concatenation of texts and integers for hot loops: one check of the capacity, and no call to copy
// a literal. No piece may point into `out`.
template <typename... Piece>
[[gnu::flatten]] void append_all(std::string& out, Piece const&... pieces) {
  append_detail::append_texts(out, append_detail::text_of(pieces)...);
}

}  // namespace chepiao
