#include "catalog/import/cn_stations.h"

#include <algorithm>
#include <array>
#include <span>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/feed/byte_source.h"
#include "catalog/feed/table_folder.h"
#include "catalog/timetable/known_names.h"
#include "platform/crypto/hash.h"
#include "platform/text/ascii.h"
#include "platform/text/encoding.h"
#include "platform/text/hex.h"

namespace chepiao {
namespace {

constexpr auto kListBytesMax = std::size_t{16} << 20U;

std::string whole_text(std::filesystem::path const& file) {
  auto source = file_source{file};
  auto out = std::string{};
  auto buffer = std::array<char, 64 * 1024>{};
  while (auto const size = source.read(buffer)) {
    out.append(buffer.data(), size);
    if (out.size() > kListBytesMax) {
      throw unusable_feed{"station_list_too_large",
                          file.filename().string() + " is larger than 16 MiB"};
    }
  }
  return out;
}

std::vector<std::string_view> split_fields(std::string_view text, char separator) {
  auto out = std::vector<std::string_view>{};
  while (true) {
    auto const at = text.find(separator);
    out.push_back(text.substr(0, at));
    if (at == std::string_view::npos) {
      return out;
    }
    text.remove_prefix(at + 1);
  }
}

// Codes stand in addresses and in other systems' files.
bool is_code(std::string_view text) {
  return !text.empty() && text.size() <= 16 &&
         std::ranges::all_of(text, [](char c) { return is_alnum(c) || c == '_'; });
}

// Real codes have three letters.
std::string made_code(std::string const& name) {
  auto const digest = sha256_of(std::as_bytes(std::span{name}));
  return "x_" + to_hex(std::span{digest}.first(5));
}

// The records of the list, from the first '@' to the quote that ends the script's string.
std::string station_records(std::string_view text) {
  auto const begin = std::min(text.find('@'), text.size());
  auto const before = trim_end(text.substr(0, begin), kWhitespace);
  auto const is_quoted = before.ends_with('\'') || before.ends_with('"');
  text.remove_prefix(begin);
  auto records = std::string{is_quoted ? text.substr(0, text.find(before.back()))
                                       : trim_end(text, "'\"; \t\r\n")};
  std::erase_if(records, [](char c) { return c == '\r' || c == '\n'; });
  return records;
}

// Older copies of the table have other names in the header, and are read by position.
table_columns city_columns(std::filesystem::path const& path, std::string const& encoding) {
  auto named = table_columns{{"sname", "cname"}};
  try {
    auto scratch = import_report{};
    auto const probe = table_file{path, named, scratch, encoding};
    return named;
  } catch (unusable_feed const& error) {
    if (error.code() != "missing_column") {
      throw;
    }
    return {};
  }
}

}  // namespace

void cn_stations::add(std::string_view record, std::string const& file, import_report& report) {
  auto fields = split_fields(record, '|');
  for (auto& field : fields) {
    field = trim(field, kSpaceOrTab);
  }
  auto const reject = [&](std::string reason) {
    report.reject({file, report.rows_read[file], std::move(reason), std::string{record}});
  };
  if (fields.size() < 6 || fields[1].empty() || !is_code(fields[2]) || record.contains("\uFFFD")) {
    return reject("bad_station_record");
  }
  auto made = station{};
  made.name = fields[1];
  made.code = fields[2];
  made.pinyin = fields[3];
  made.initials = fields[4];
  made.city = fields.size() >= 8 ? fields[7] : std::string_view{};
  if (by_name_.contains(made.name) || name_of_code_.contains(made.code)) {
    return reject("duplicate_station");
  }
  name_of_code_.emplace(made.code, made.name);
  by_name_.emplace(made.name, std::move(made));
}

void cn_stations::read_list(std::filesystem::path const& path, import_report& report) {
  auto const bytes = whole_text(path);
  auto const file = path.filename().string();
  auto encoding = std::string{marked_encoding(bytes).value_or(encoding_)};
  if (encoding.empty()) {
    auto const detected = detect_encoding(bytes);
    encoding = detected.name;
    if (!detected.certain) {
      report.note({file, 0, "encoding_uncertain", "the file is read as " + encoding});
    }
  }
  report.encodings[file] = encoding;
  auto const records = station_records(to_utf8(bytes, encoding));
  auto const list = std::string_view{records};
  if (list.empty() || (path.extension() == ".csv" && !list.contains('|'))) {
    throw unusable_feed{"not_a_station_list", file + " holds no record that begins with '@'"};
  }
  for (auto const record : split_fields(list.substr(1), '@')) {
    ++report.rows_read[file];
    add(record, file, report);
  }
}

void cn_stations::read_codes(std::filesystem::path const& path, import_report& report) {
  auto table = table_file{path, {.has_header = false}, report, encoding_};
  auto const& rows = table.rows();
  for (auto row = table.next(); row != table_row::end; row = table.next()) {
    auto made = station{};
    made.name = rows[0];
    made.code = plain_code(rows[1]);
    auto const known = name_of_code_.find(made.code);
    if (row == table_row::good && rows.field_count() == 1 && by_name_.empty()) {
      table.ignore("title_row", made.name);
    } else if (row == table_row::malformed || rows.field_count() != 2 || made.name.empty() ||
               !is_code(made.code)) {
      table.reject("bad_station_record",
                   fmt::format("{} {}: a row has a name and a code", rows[0], rows[1]));
    } else if (known != name_of_code_.end() && known->second == made.name) {
      table.ignore("duplicate_row", made.name + " is in an earlier row");
    } else if (known != name_of_code_.end() || by_name_.contains(made.name)) {
      table.reject("duplicate_station",
                   fmt::format("{} or {} is in an earlier row", made.name, made.code));
    } else {
      name_of_code_.emplace(made.code, made.name);
      by_name_.emplace(made.name, std::move(made));
    }
  }
}

void cn_stations::read_cities(std::filesystem::path const& path, import_report& report) {
  auto table = table_file{path, city_columns(path, encoding_), report, encoding_};
  auto const& rows = table.rows();
  auto const name = rows.column("sname").value_or(0);
  auto const city = rows.column("cname").value_or(1);
  for (auto row = table.next(); row != table_row::end; row = table.next()) {
    if (row == table_row::malformed || rows[name].empty()) {
      table.reject("malformed_row", row == table_row::good ? "sname is empty" : rows.problem());
    } else if (rows[city].empty()) {
      table.ignore("field_missing", fmt::format("{} has no city", rows[name]));
    } else if (auto const& first = cities_.emplace(rows[name], rows[city]).first->second;
               first != rows[city]) {
      table.reject("duplicate_station", fmt::format("{} is already in {}", rows[name], first));
    }
  }
}

station cn_stations::named(std::string const& name) const {
  auto out = station{};
  if (auto const at = by_name_.find(name); at != by_name_.end()) {
    out = at->second;
  } else {
    out.name = name;
    out.code = made_code(name);
    out.code_assumed = true;
  }
  if (auto const at = cities_.find(name); at != cities_.end() && out.city.empty()) {
    out.city = at->second;
  }
  return out;
}

}  // namespace chepiao
