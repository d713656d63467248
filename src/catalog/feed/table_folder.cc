#include "catalog/feed/table_folder.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/cell_text.h"
#include "catalog/feed/table_files.h"
#include "platform/text/nearest_name.h"
#include "platform/text/utf8.h"

namespace chepiao {

table_file::table_file(std::filesystem::path const& path,
                       table_columns const& columns,
                       import_report& report,
                       std::string const& encoding)
    : source_{path},
      rows_{source_,
            repaired_utf8(path.filename().string()),
            columns,
            report,
            {.encoding = encoding}},
      report_{report} {}

std::string_view table_file::operator[](std::string_view column) const {
  return unguarded_cell(rows_[rows_.column(column)]);
}

void table_file::repair(std::string reason, std::string detail) const {
  report_.repair({rows_.name(), rows_.line(), std::move(reason), std::move(detail)});
}

void table_file::reject(std::string reason, std::string detail) const {
  report_.reject({rows_.name(), rows_.line(), std::move(reason), std::move(detail)});
}

void table_file::ignore(std::string reason, std::string detail) const {
  report_.ignore({rows_.name(), rows_.line(), std::move(reason), std::move(detail)});
}

table_folder::table_folder(std::filesystem::path path, import_report& report, std::string encoding)
    : path_{std::move(path)},
      report_{report},
      encoding_{std::move(encoding)},
      names_{file_names_in(path_)} {}

bool table_folder::has_exact(std::string_view name) const {
  return std::ranges::binary_search(names_, name, std::less{});
}

bool table_folder::has_any(std::string_view name) const {
  return std::ranges::any_of(names_, [&](std::string const& file) {
    return find_table(std::span{&file, 1}, name).has_value();
  });
}

std::optional<std::filesystem::path> table_folder::find(std::string_view name) const {
  if (has_exact(name)) {
    return path_ / name;
  }
  auto const found = find_table(names_, name);
  return found ? std::optional{path_ / *found} : std::nullopt;
}

std::filesystem::path table_folder::require(std::string_view name) const {
  if (auto found = find(name)) {
    return *std::move(found);
  }
  auto message = fmt::format("there is no {} in {}", name, path_.string());
  if (auto const nearest = nearest_name(name, names_)) {
    message += "; the nearest name there is " + repaired_utf8(*nearest);
  }
  throw unusable_feed{"not_found", message};
}

std::unique_ptr<table_file> table_folder::open_optional(std::string_view name,
                                                        table_columns const& columns) const {
  auto const path = find(name);
  return path ? std::make_unique<table_file>(*path, columns, report_, encoding_) : nullptr;
}

std::unique_ptr<table_file> table_folder::open(std::string_view name,
                                               table_columns const& columns) const {
  auto table = std::make_unique<table_file>(require(name), columns, report_, encoding_);
  if (table->rows().empty()) {
    throw unusable_feed{"missing_column",
                        fmt::format("{} is empty; it needs the columns {}", table->rows().name(),
                                    fmt::join(columns.required, ", "))};
  }
  return table;
}

void table_folder::report_unknown(std::span<std::string_view const> known) const {
  report_unknown_files(names_, known, report_);
}

}  // namespace chepiao
