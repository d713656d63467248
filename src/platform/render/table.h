#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <variant>
#include <vector>

#include "platform/base/instant.h"
#include "platform/base/language.h"

namespace chepiao::sheets {

// What stands in a column. Numbers are whole ones, with `decimals` of their digits behind the
// point.
enum class kind : std::uint8_t { text, count, money, time, percent };

struct column {
  std::string name{};
  kind is = kind::text;
  std::uint8_t decimals = 0;  // 12345 with 4 is 1.2345; at most kDecimalsMax
  bool is_summed = false;     // its sum stands below
  std::uint8_t width = 0;     // in digits; 0: as its kind usually needs
};
constexpr auto kDecimalsMax = 6;

// std::monostate: an empty one.
using cell = std::variant<std::monostate, std::string, std::int64_t, instant>;
using row = std::vector<cell>;  // as many as there are columns

using chepiao::language;

// One table for people and for programs: a list, a statement, a report.
struct table {
  std::string title{};
  std::string period{};  // stands below the title: "2026-12-01 – 2026-12-31"
  std::vector<column> columns{};
  // Gives the next row, to one that is empty; false after the last. Called until then, once.
  std::function<bool(row&)> next{};
  seconds utc_offset{0};  // of the times that are shown
  language speaks = language::zh;
  // A PDF has these at the top of each page.
  std::string company{};
  std::string logo_png{};
  instant made_at{};  // in the properties of a spreadsheet, so that its bytes repeat; 1970: now
};

}  // namespace chepiao::sheets
