#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "platform/render/table.h"

namespace chepiao::sheets {

// csv:  UTF-8 with a byte order mark, names of the columns in the first line, sums (if any) in the
//       last; no title, so that programs can read it.
// xlsx: amounts are numbers as long as those can hold every digit, text beyond.
// pdf:  A4 across; for Chinese the machine needs fonts (fonts-noto-cjk).
enum class format : std::uint8_t { csv, xlsx, pdf };

std::optional<format> format_named(std::string_view);  // "csv", "xlsx", "pdf"
std::string_view content_type_of(format);

// The most rows that a file of this format may have: 1,000,000, and 20,000 of a PDF.
std::size_t rows_max(format);

// Writes the file, row by row, and tells how many there were; memory does not grow with them. Text
// that a spreadsheet would take for a formula gets an apostrophe before it (csv, xlsx). Refusal:
// invalid_field (period): too many rows, or a sum too large; then there is no file. Throws
// std::runtime_error when it cannot be written, and what `next` throws.
result<std::size_t> write_table(table const&, format, std::filesystem::path const& file);

// The same as bytes, for answers over HTTP; more than kAnswerMax are refused as too many rows. It
// is made in `folder`, where nothing of it stays.
result<std::string> table_bytes(table const&, format, std::filesystem::path const& folder);
constexpr auto kAnswerMax = std::size_t{64} << 20;

}  // namespace chepiao::sheets
