#include "catalog/feed/cell_text.h"

#include <algorithm>
#include <array>

#include "catalog/feed/row_source.h"

namespace chepiao {
namespace {

bool hides_formula(std::string_view text) {
  // Spreadsheets for Chinese and Japanese take the full-width signs for the others.
  constexpr auto kSigns =
      std::to_array<std::string_view>({"=", "+", "-", "@", "＝", "＋", "－", "＠"});
  text.remove_prefix(std::min(text.find_first_not_of("' \t\r\n"), text.size()));
  return std::ranges::any_of(kSigns, [&](std::string_view sign) { return text.starts_with(sign); });
}

}  // namespace

std::string guarded_cell(std::string_view text) {
  return std::string{hides_formula(text) ? "'" : ""}.append(text);
}

std::string_view unguarded_cell(std::string_view text) {
  return text.starts_with('\'') && hides_formula(text) ? text.substr(1) : text;
}

std::string list_cell(std::span<std::string const> items) {
  auto out = std::string{};
  for (auto const& item : items) {
    out += &item == items.data() ? "" : "|";
    for (auto const c : item) {
      out += c == '|' || c == '\\' ? "\\" : "";
      out += c;
    }
  }
  return out;
}

std::vector<std::string> list_items(std::string_view text) {
  auto out = std::vector<std::string>{};
  auto item = std::string{};
  for (auto i = std::size_t{0}; i <= text.size(); ++i) {
    if (i < text.size() && text[i] != '|') {
      i += text.substr(i).starts_with("\\|") || text.substr(i).starts_with("\\\\") ? 1 : 0;
      item += text[i];
      continue;
    }
    if (auto const bare = trim_cell(item); !bare.empty()) {
      out.emplace_back(bare);
    }
    item.clear();
  }
  return out;
}

std::string csv_field(std::string_view text) {
  if (text.find_first_of(",;\"\t\r\n") == std::string_view::npos) {
    return std::string{text};
  }
  auto out = std::string{"\""};
  for (auto const c : text) {
    out.append(c == '"' ? 2 : 1, c);
  }
  return out + '"';
}

}  // namespace chepiao
