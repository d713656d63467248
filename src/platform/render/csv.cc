#include <fstream>
#include <stdexcept>
#include <string>

#include "platform/render/cell_text.h"
#include "platform/render/formats.h"

namespace chepiao::sheets {
namespace {

constexpr auto kByteOrderMark = "\xEF\xBB\xBF";  // without it spreadsheets guess the encoding
constexpr auto kLineEnd = "\r\n";                // RFC 4180

void add_field(std::string& line, std::string const& text, bool is_first) {
  line += is_first ? "" : ",";
  if (text.find_first_of(",\"") == std::string::npos && !text.starts_with(' ') &&
      !text.ends_with(' ')) {
    line += text;
    return;
  }
  line += '"';
  for (auto const c : text) {
    line += c;
    line += c == '"' ? "\"" : "";
  }
  line += '"';
}

// Programs have to know on which clock.
std::string name_of(column const& c, seconds utc_offset) {
  return harmless(text_of(c.name, {}, {})) +
         (c.is == kind::time ? " (" + offset_text(utc_offset) + ")" : "");
}

std::string line_of(table const& t, row const& cells) {
  auto out = std::string{};
  for (auto i = std::size_t{0}; i < cells.size(); ++i) {
    auto text = text_of(cells[i], t.columns[i], t.utc_offset);
    auto const is_typed = std::holds_alternative<std::string>(cells[i]);
    add_field(out, is_typed ? harmless(std::move(text)) : text, i == 0);
  }
  return out + kLineEnd;
}

}  // namespace

void write_csv(table const& t, tally& rows, std::filesystem::path const& file) {
  auto out = std::ofstream{file, std::ios::binary | std::ios::trunc};
  auto head = std::string{kByteOrderMark};
  for (auto const& each : t.columns) {
    add_field(head, name_of(each, t.utc_offset), &each == &t.columns.front());
  }
  out << head << kLineEnd;
  while (auto const* const cells = rows.next()) {
    out << line_of(t, *cells);
  }
  if (rows.has_sums()) {
    out << line_of(t, rows.sums());
  }
  out.close();
  if (!out) {
    throw std::runtime_error{"a table cannot be written"};
  }
}

}  // namespace chepiao::sheets
