#include "catalog/bundle_import/side_text.h"

#include <cstddef>

#include <fmt/format.h>

#include "catalog/fare/whole_text.h"
#include "catalog/feed/cell_text.h"
#include "catalog/feed/decoded_text.h"
#include "catalog/feed/table_reader.h"
#include "platform/text/encoding.h"
#include "platform/text/settings_text.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr auto kSideTableBytesMax = std::size_t{16} << 20U;

void require_size(std::string const& text, std::string const& name, std::string const& code) {
  if (text.size() > kSideTableBytesMax) {
    throw unusable_feed{code, name + ": larger than 16 MiB"};
  }
}

std::string rows_as_csv(table_reader& rows, std::string const& code) {
  auto out = std::string{};
  for (auto kind = rows.next(); kind != table_row::end; kind = rows.next()) {
    if (kind == table_row::malformed) {
      throw unusable_feed{code, fmt::format("{}:{}: {}", rows.name(), rows.line(), rows.problem())};
    }
    for (auto i = std::size_t{0}; i < rows.field_count(); ++i) {
      out += (i == 0 ? "" : ",") + csv_field(rows[i]);
    }
    out += '\n';
    require_size(out, rows.name(), code);
  }
  return out;
}

}  // namespace

std::string toml_side_text(std::filesystem::path const& file, std::string const& code) {
  try {
    return settings_text(whole_text(file, code), file.filename().string());
  } catch (unreadable_settings const& error) {
    throw unusable_feed{code, error.what()};
  }
}

std::string table_side_text(std::filesystem::path const& file,
                            std::string const& code,
                            std::string const& encoding,
                            import_report& report) {
  auto const name = repaired_utf8(file.filename().string());
  // table_reader tells workbooks by their content, and refuses the formats that it cannot read.
  auto table_source = file_source{file};
  auto opened = import_report{};
  auto rows = table_reader{table_source, name, {.has_header = false}, opened, {encoding}};
  if (opened.encodings[name] == "xlsx") {
    report.encodings[name] = "xlsx";
    return rows_as_csv(rows, code);
  }
  auto source = file_source{file};
  auto decoded = decoded_text{source, {}, encoding};
  auto out = std::string{};
  while (decoded.append_to(out)) {
    require_size(out, name, code);
  }
  report.encodings[name] = decoded.encoding();
  return out.starts_with(kUtf8Mark) ? out.substr(kUtf8Mark.size()) : out;
}

}  // namespace chepiao
