#include <algorithm>
#include <deque>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/decoded_text.h"
#include "catalog/feed/row_source.h"
#include "catalog/feed/xlsx_workbook.h"
#include "platform/text/ascii.h"
#include "platform/text/scan.h"
#include "platform/text/utf8.h"

// The rows of one sheet of an .xlsx workbook. Lines are the sheet's row numbers.

namespace chepiao {
namespace {

constexpr std::uint64_t kSheetBytesMax = std::uint64_t{512} << 20U;

struct cell_address {
  std::size_t column = 0;  // from 0
  std::uint64_t row = 0;
};

// "B7".
std::optional<cell_address> parse_cell_address(std::string_view text) {
  auto column = std::size_t{0};
  auto letters = std::size_t{0};
  for (; letters < std::min<std::size_t>(text.size(), 3) && is_upper(text[letters]); ++letters) {
    column = column * 26 + static_cast<std::size_t>(text[letters] - 'A' + 1);
  }
  auto const row = parse_integer<std::uint32_t>(text.substr(letters));
  return letters > 0 && row ? std::optional{cell_address{column - 1, *row}} : std::nullopt;
}

class sheet_reader final : xml_handler {
 public:
  sheet_reader(xlsx_package& package,
               xlsx_workbook const& workbook,
               std::string const& part,
               table_context const& table)
      : package_{package},
        workbook_{workbook},
        table_{table},
        part_{package, part, kSheetBytesMax, *this} {}

  // Leaves out rows without a value.
  bool next(source_row& row) {
    while (ready_.empty()) {
      if (!part_.parse_some()) {
        return false;
      }
    }
    current_ = std::move(ready_.front());
    ready_.pop_front();
    row.fields.assign(current_.cells.begin(), current_.cells.end());
    row.line = current_.number;
    row.problem = current_.problem;
    row.money_columns = current_.money_columns;
    return true;
  }

  // The first range that merges rows. Known after the last row.
  std::string const& merged_rows() const { return merged_rows_; }

 private:
  struct sheet_row {
    std::uint64_t number = 0;
    std::vector<std::string> cells;
    std::string problem;
    std::vector<std::size_t> money_columns{};
  };

  void open(std::string_view element, xml_attributes attributes) override {
    text_.open(element);
    if (element == "c") {
      auto const address = parse_cell_address(attributes["r"]);
      column_ = address ? address->column : next_column_;
      next_column_ = column_ + 1;
      type_ = attributes["t"];
      style_ = parse_integer<std::size_t>(attributes["s"]).value_or(0);
      has_formula_ = false;
      text_.take();
    } else if (element == "f") {
      has_formula_ = true;
    } else if (element == "row") {
      auto const number = parse_integer<std::uint32_t>(attributes["r"]);
      row_ = {number ? *number : row_.number + 1, {}, {}};
      next_column_ = 0;
      row_bytes_ = 0;
    } else if (element == "mergeCell" && merged_rows_.empty()) {
      auto range = attributes["ref"];
      auto const from = parse_cell_address(take_field(range, ':'));
      auto const to = parse_cell_address(range);
      if (from && to && from->row != to->row) {
        merged_rows_ = attributes["ref"];
      }
    }
  }

  void text(std::string_view piece) override {
    text_.text(piece);
    if (text_.size() > table_.options.limits.row_bytes) {
      refuse_long_row(table_, row_.number);
    }
  }

  void close(std::string_view element) override {
    text_.close(element);
    if (element == "c") {
      add_cell(cell_text(text_.take()));
    } else if (element == "row" && (!row_.cells.empty() || !row_.problem.empty())) {
      ready_.push_back(std::exchange(row_, {row_.number, {}, {}}));
    }
  }

  std::string cell_text(std::string stored) {
    if (type_ == "e") {
      row_.problem = fmt::format("column {} has the spreadsheet error {}", column_ + 1,
                                 blank_controls(shortened(stored, 20)));
    } else if (stored.empty()) {
      if (has_formula_ && type_ != "str") {
        row_.problem =
            fmt::format("column {} has a formula that was never calculated", column_ + 1);
      }
    } else if (type_ == "s") {
      auto const index = parse_integer<std::size_t>(stored);
      auto const shared = index ? workbook_.shared_string(*index) : std::nullopt;
      if (!shared) {
        package_.refuse_damaged(fmt::format("row {} refers to a missing string", row_.number));
      }
      return std::string{*shared};
    } else if (type_.empty() || type_ == "n") {
      if (workbook_.shows_money(style_) &&
          row_.money_columns.size() < table_.options.limits.fields) {
        row_.money_columns.push_back(column_);
      }
      return workbook_.number_text(stored, style_);
    }
    return stored;
  }

  void add_cell(std::string_view text) {
    // One long shared string may be used by millions of cells.
    sheet_bytes_ += text.size();
    if (sheet_bytes_ > kSheetBytesMax) {
      package_.refuse_too_large("its cells hold more than 512 MiB of text");
    }
    auto const value = trim_cell(text);
    if (value.empty()) {
      return;
    }
    if (column_ >= table_.options.limits.fields) {
      refuse_wide_row(table_, row_.number);
    }
    row_bytes_ += value.size();
    if (row_bytes_ > table_.options.limits.row_bytes) {
      refuse_long_row(table_, row_.number);
    }
    row_.cells.resize(std::max(row_.cells.size(), column_ + 1));
    row_.cells[column_] = value;
  }

  xlsx_package& package_;
  xlsx_workbook const& workbook_;
  table_context const& table_;
  xml_part part_;
  std::deque<sheet_row> ready_;
  sheet_row current_;
  std::string merged_rows_;
  std::uint64_t sheet_bytes_ = 0;

  sheet_row row_;
  std::size_t row_bytes_ = 0;
  std::size_t next_column_ = 0;

  xlsx_text text_;
  std::size_t column_ = 0;
  std::string type_;
  std::size_t style_ = 0;
  bool has_formula_ = false;
};

class xlsx_rows final : public row_source {
 public:
  xlsx_rows(std::string bytes, table_context const& table)
      : table_{table}, package_{std::move(bytes), table.name}, workbook_{package_} {
    table_.report.encodings[table_.name] = "xlsx";
    sheet_.emplace(package_, workbook_, choose_sheet().part, table_);
  }

  bool next(source_row& row) override {
    if (sheet_ && sheet_->next(row)) {
      return true;
    }
    if (sheet_ && !sheet_->merged_rows().empty()) {
      table_.report.note(
          {table_.name, 0, "merged_cells",
           fmt::format("{} is merged over several rows; only the first has the value",
                       sheet_->merged_rows())});
    }
    sheet_.reset();
    return false;
  }

  comma_use commas() const override { return comma_use::unknown; }

 private:
  using sheet = xlsx_workbook::sheet;
  enum class sheet_fit : std::uint8_t { empty, has_rows, has_header, has_name };

  sheet_fit fit_of(sheet const& candidate) {
    auto const stem = std::string_view{table_.name}.substr(0, table_.name.find('.'));
    auto reader = sheet_reader{package_, workbook_, candidate.part, table_};
    auto row = source_row{};
    auto fit = sheet_fit::empty;
    for (auto i = std::size_t{0}; i < kHeaderSearchRows && reader.next(row); ++i) {
      fit = sheet_fit::has_rows;
      if (table_.known_columns_in(row.fields) >= table_.required_columns) {
        return equals_ignoring_case(candidate.name, stem) ? sheet_fit::has_name
                                                          : sheet_fit::has_header;
      }
    }
    return fit;
  }

  sheet const& choose_sheet() {
    auto const& sheets = workbook_.visible_sheets();
    if (sheets.size() == 1) {
      return sheets.front();
    }
    auto fits = std::vector<sheet_fit>{};
    for (auto const& each : sheets) {
      fits.push_back(fit_of(each));
    }
    auto const best = static_cast<std::size_t>(std::ranges::max_element(fits) - fits.begin());
    auto const name = [&](std::size_t i) { return blank_controls(shortened(sheets[i].name, 60)); };
    for (auto i = std::size_t{0}; i < sheets.size(); ++i) {
      if (i == best || fits[i] == sheet_fit::empty) {
        continue;
      }
      if (fits[i] == fits[best] && fits[i] >= sheet_fit::has_header) {
        throw unusable_feed{"xlsx_sheet_ambiguous",
                            fmt::format(R"({}: the sheets "{}" and "{}" could both be the table)",
                                        table_.name, name(best), name(i))};
      }
      table_.report.note(
          {table_.name, 0, "unread_sheet",
           fmt::format(R"(the sheet "{}" is read, and "{}" is not)", name(best), name(i))});
    }
    return sheets[best];
  }

  table_context const& table_;
  xlsx_package package_;
  xlsx_workbook workbook_;
  std::optional<sheet_reader> sheet_;
};

}  // namespace

std::unique_ptr<row_source> open_xlsx_rows(byte_source& source,
                                           std::string start,
                                           table_context const& table) {
  read_up_to(source, start, xlsx_package::kBytesMax + 1);
  return std::make_unique<xlsx_rows>(std::move(start), table);
}

}  // namespace chepiao
