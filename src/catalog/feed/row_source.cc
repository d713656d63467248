#include "catalog/feed/row_source.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

namespace chepiao {

std::string_view trim_cell(std::string_view text) {
  static constexpr auto kPadding = std::to_array<std::string_view>(
      {" ", "\t", "\r", "\n", {"\0", 1}, "\x1A", "\u00A0", "\u3000", "\u200B", "\uFEFF"});
  auto const is_graphic = [](char c) { return c > ' ' && c < 0x7F; };
  while (!text.empty() && !is_graphic(text.front())) {
    auto const* const found =
        std::ranges::find_if(kPadding, [&](auto padding) { return text.starts_with(padding); });
    if (found == kPadding.end()) {
      break;
    }
    text.remove_prefix(found->size());
  }
  while (!text.empty() && !is_graphic(text.back())) {
    auto const* const found =
        std::ranges::find_if(kPadding, [&](auto padding) { return text.ends_with(padding); });
    if (found == kPadding.end()) {
      break;
    }
    text.remove_suffix(found->size());
  }
  return text;
}

void refuse_long_row(table_context const& table, std::uint64_t line) {
  throw unusable_feed{"csv_row_too_long",
                      fmt::format("{}: the row at line {} is longer than {} bytes", table.name,
                                  line, table.options.limits.row_bytes)};
}

void refuse_wide_row(table_context const& table, std::uint64_t line) {
  throw unusable_feed{"csv_too_many_fields",
                      fmt::format("{}: the row at line {} has more than {} fields", table.name,
                                  line, table.options.limits.fields)};
}

}  // namespace chepiao
