#include "catalog/export/csv_table.h"

#include <array>
#include <charconv>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/cell_text.h"
#include "platform/base/check.h"

namespace chepiao {

csv_table::csv_table(std::string name,
                     std::initializer_list<std::string_view> required,
                     std::initializer_list<std::string_view> optional)
    : name_{std::move(name)}, is_kept_(required.size(), true) {
  is_kept_.resize(required.size() + optional.size(), false);
  for (auto const columns : {required, optional}) {
    for (auto const column : columns) {
      ends_.push_back(cells_.append(column).size());
    }
  }
}

void csv_table::add(std::initializer_list<std::string_view> cells) {
  CHECK(cells.size() == is_kept_.size());
  auto column = std::size_t{0};
  for (auto const cell : cells) {
    is_kept_[column] = is_kept_[column] || !cell.empty();
    ends_.push_back(cells_.append(csv_field(cell)).size());
    ++column;
  }
}

void csv_table::write_to(export_files& files) const {
  auto text = std::string{};
  text.reserve(cells_.size() + ends_.size());
  auto begin = std::size_t{0};
  for (auto i = std::size_t{0}; i < ends_.size(); begin = ends_[i++]) {
    auto const column = i % is_kept_.size();
    if (is_kept_[column]) {
      text.append(column == 0 ? "" : ",").append(cells_, begin, ends_[i] - begin);
    }
    text += column + 1 == is_kept_.size() ? "\n" : "";
  }
  files.push_back({name_, std::move(text)});
}

void csv_table::write_if_filled(export_files& files) const {
  if (ends_.size() > is_kept_.size()) {
    write_to(files);
  }
}

std::string clock_cell(std::int32_t seconds) {
  return fmt::format("{:02}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
}

std::string short_clock_cell(std::int32_t seconds) {
  auto text = clock_cell(seconds);
  text.resize(text.size() - (seconds % 60 == 0 ? 3 : 0));
  return text;
}

std::string degrees_cell(double degrees) {
  auto digits = std::array<char, 32>{};
  auto const written =
      std::to_chars(digits.begin(), digits.end(), degrees, std::chars_format::fixed);
  // Only a number within a hair of zero has more digits than that.
  return written.ec == std::errc{} ? std::string{digits.begin(), written.ptr} : "0";
}

}  // namespace chepiao
