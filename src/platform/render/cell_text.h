#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "platform/render/table.h"

namespace chepiao::sheets {

// -12345 with 4 digits behind the point: "-1.2345". No floating-point number is involved.
std::string decimal_text(std::int64_t, int decimals);

// As people read it: "1.2345", "98.50%", "2026-12-20 08:00:00". Text is one line of proper UTF-8,
// at most kTextMax bytes.
std::string text_of(cell const&, column const&, seconds utc_offset);
constexpr auto kTextMax = std::size_t{32'000};  // a spreadsheet's cell holds 32,767 characters

// With an apostrophe before what a spreadsheet would take for a formula.
std::string harmless(std::string text);

// "UTC+08:00"
std::string offset_text(seconds utc_offset);

// What stands below the title: the period, and whose clock shows the times.
std::string period_line(table const&);

}  // namespace chepiao::sheets
