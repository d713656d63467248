#include "platform/text/nearest_name.h"

#include <algorithm>
#include <numeric>
#include <vector>

#include "platform/text/half_width.h"
#include "platform/text/text_fold.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr std::size_t kSuggestedBytesMax = 256;

std::u32string code_points_or_bytes(std::string_view text) {
  auto out = std::u32string{};
  while (!text.empty()) {
    if (auto const point = take_code_point(text)) {
      out += *point;
    } else {
      out += static_cast<unsigned char>(text.front());
      text.remove_prefix(1);
    }
  }
  return out;
}

std::size_t code_point_distance(std::u32string_view a, std::u32string_view b, std::size_t limit) {
  if (std::max(a.size(), b.size()) - std::min(a.size(), b.size()) > limit) {
    return limit + 1;
  }
  auto row = std::vector<std::size_t>(b.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  auto above = row;
  auto two_above = row;
  for (auto i = std::size_t{1}; i <= a.size(); ++i) {
    two_above.swap(above);
    above.swap(row);
    row[0] = i;
    for (auto j = std::size_t{1}; j <= b.size(); ++j) {
      auto const replace = above[j - 1] + (a[i - 1] == b[j - 1] ? 0U : 1U);
      row[j] = std::min({above[j] + 1, row[j - 1] + 1, replace});
      if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) {
        row[j] = std::min(row[j], two_above[j - 2] + 1);
      }
    }
    if (std::ranges::min(row) > limit) {
      return limit + 1;
    }
  }
  return row.back() > limit ? limit + 1 : row.back();
}

}  // namespace

std::size_t edit_distance(std::string_view a, std::string_view b, std::size_t limit) {
  return code_point_distance(code_points_or_bytes(a), code_points_or_bytes(b), limit);
}

std::optional<std::size_t> name_distance(std::string_view name, std::string_view known) {
  if (name.empty() || known.empty() || std::max(name.size(), known.size()) > kSuggestedBytesMax) {
    return std::nullopt;
  }
  auto const a = code_points_or_bytes(folded(half_width(name)));
  auto const b = code_points_or_bytes(folded(half_width(known)));
  auto const longer = std::max(a.size(), b.size());
  auto const shorter = std::min(a.size(), b.size());
  // "second_class" is many edits from "second", and still means it.
  if (shorter >= 3 && (a.contains(b) || b.contains(a))) {
    return longer - shorter;
  }
  auto const limit = (longer + 1) / 3;
  auto const distance = code_point_distance(a, b, limit);
  return distance <= limit ? std::optional{distance} : std::nullopt;
}

}  // namespace chepiao
