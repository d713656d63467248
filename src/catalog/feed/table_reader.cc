#include "catalog/feed/table_reader.h"

#include <algorithm>
#include <deque>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/decoded_text.h"
#include "catalog/feed/row_source.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/nearest_name.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

// A sheet that was formatted to its end exports this many.
constexpr std::uint64_t kBlankRowsAllowed = std::uint64_t{1} << 20U;

// "Stop ID", "stop-id" and "StopId" all name stop_id.
std::string column_key(std::string_view name) {
  auto key = lower_case(half_width(name));
  std::erase_if(key, [](char c) { return std::string_view{" _-\n\t"}.contains(c); });
  return key;
}

std::string shown_cell(std::string_view text) {
  return blank_controls(shortened(text, 60));
}

std::unique_ptr<row_source> open_rows(byte_source& source, table_context const& table) {
  auto start = std::string{};
  read_up_to(source, start, 8);
  if (start.starts_with("PK\x03\x04")) {
    return open_xlsx_rows(source, std::move(start), table);
  }
  auto const is_markup = start.starts_with('<') && lower_case(table.name).ends_with(".xls");
  if (start.starts_with("\xD0\xCF\x11\xE0") || is_markup) {
    throw unusable_feed{"unsupported_format",
                        table.name + " is an .xls workbook, or one with a password"};
  }
  return open_delimited_rows(source, std::move(start), table);
}

}  // namespace

class table_reader::state {
  class known_columns {
   public:
    explicit known_columns(table_columns const& columns) : names_{columns.required} {
      names_.insert(names_.end(), columns.optional.begin(), columns.optional.end());
      for (auto const name : names_) {
        by_key_.emplace(column_key(name), name);
      }
    }

    std::vector<std::string_view> const& names() const { return names_; }

    std::optional<std::string_view> find(std::string_view field) const {
      auto const found = by_key_.find(column_key(field));
      return found == by_key_.end() ? std::nullopt : std::optional{found->second};
    }

    template <typename Fields>
    std::size_t count_in(Fields const& fields) const {
      return static_cast<std::size_t>(
          std::ranges::count_if(fields, [this](auto const& f) { return find(f).has_value(); }));
    }

    // Those of `wanted` that no field names.
    std::vector<std::string_view> missing_in(std::vector<std::string> const& fields,
                                             std::vector<std::string_view> wanted) const {
      for (auto const& field : fields) {
        std::erase(wanted, find(field));
      }
      return wanted;
    }

   private:
    std::vector<std::string_view> names_;
    std::map<std::string, std::string_view> by_key_;
  };

  // A row that was read in search of the header.
  struct saved_row {
    source_row row;  // without its fields
    std::vector<std::string> fields;
  };

 public:
  state(table_reader& table,
        byte_source& source,
        table_columns const& columns,
        import_report& report,
        table_options options)
      : table_{table},
        options_{std::move(options)},
        context_{table.name_, options_, report, {}, columns.required.size()},
        rows_read_{report.rows_read[table.name_]},
        has_header_{columns.has_header} {
    auto const known = known_columns{columns};
    context_.known_columns_in = [&](auto fields) { return known.count_in(fields); };
    source_ = open_rows(source, context_);
    context_.known_columns_in = nullptr;
    rows_read_ = 0;
    table_.empty_ = !save_next_row();
    if (has_header_ && !table_.empty_) {
      drop_titles(find_header(known, columns));
      take_header(known, columns);
    }
  }

  table_row next() {
    do {
      if (!replay_saved_row() && !read_row()) {
        table_.fields_.clear();
        return table_row::end;
      }
    } while (skip_repeated_header());
    if (++table_.rows_ > options_.limits.rows) {
      refuse_many_rows();
    }
    ++rows_read_;
    auto const written = row_.fields.size();
    while (!row_.fields.empty() && row_.fields.back().empty()) {
      row_.fields.pop_back();
    }
    table_.fields_.swap(row_.fields);
    table_.line_ = row_.line;
    table_.problem_ = row_.problem;
    table_.money_columns_ = row_.money_columns;
    if (table_.problem_.empty()) {
      check_row(written);
    }
    return table_.problem_.empty() ? table_row::good : table_row::malformed;
  }

  comma_use commas() const { return source_->commas(); }

 private:
  [[noreturn]] void refuse_many_rows() const {
    throw unusable_feed{"csv_too_many_rows", fmt::format("{} has more than {} rows", table_.name_,
                                                         options_.limits.rows)};
  }

  import_report::finding about(std::uint64_t line, char const* reason, std::string detail) const {
    return {table_.name_, line, reason, std::move(detail)};
  }

  bool read_row() {
    while (source_->next(row_)) {
      if (!row_.problem.empty() || !std::ranges::all_of(row_.fields, &std::string_view::empty)) {
        return true;
      }
      ++blank_rows_;
      if (blank_rows_ > kBlankRowsAllowed && blank_rows_ > options_.limits.rows) {
        refuse_many_rows();
      }
    }
    return false;
  }

  bool save_next_row() {
    if (!read_row()) {
      return false;
    }
    saved_.push_back({row_, {row_.fields.begin(), row_.fields.end()}});
    saved_.back().row.fields.clear();
    return true;
  }

  bool replay_saved_row() {
    if (saved_.empty()) {
      return false;
    }
    replayed_ = std::move(saved_.front());
    saved_.pop_front();
    row_ = replayed_.row;
    row_.fields.assign(replayed_.fields.begin(), replayed_.fields.end());
    return true;
  }

  // The index in `saved_` of the first row that can be the header, or else of the most likely one.
  std::size_t find_header(known_columns const& known, table_columns const& columns) {
    auto best = std::size_t{0};
    auto best_merit = std::pair{std::size_t{0}, false};
    do {
      auto const& fields = saved_.back().fields;
      auto const matches = known.count_in(fields);
      auto const is_wide = std::ranges::count(fields, "") + 1 < std::ssize(fields);
      if (known.names().empty()
              ? is_wide
              : matches > 0 && known.missing_in(fields, columns.required).empty()) {
        return saved_.size() - 1;
      }
      if (std::pair{matches, is_wide} > best_merit) {
        best_merit = {matches, is_wide};
        best = saved_.size() - 1;
      }
    } while (saved_.size() < kHeaderSearchRows && save_next_row());
    return best;
  }

  void drop_titles(std::size_t count) {
    for (; count > 0; --count) {
      auto const& title = saved_.front();
      auto const text = std::ranges::find_if_not(title.fields, &std::string::empty);
      context_.report.ignore(
          about(title.row.line, "title_row",
                fmt::format("\"{}\" comes before the header",
                            text == title.fields.end() ? "" : shown_cell(*text))));
      saved_.pop_front();
    }
  }

  void take_header(known_columns const& known, table_columns const& columns) {
    written_header_ = std::move(saved_.front().fields);
    table_.line_ = saved_.front().row.line;
    saved_.pop_front();
    written_width_ = written_header_.size();
    while (!written_header_.empty() && written_header_.back().empty()) {
      written_header_.pop_back();
    }
    auto unknown = std::vector<std::string_view>{};
    for (auto const& field : written_header_) {
      auto const name = known.find(field);
      if (auto const first = name ? table_.column(*name) : std::nullopt) {
        duplicates_.emplace_back(*first, table_.header_.size());
      }
      if (field.empty()) {
        unnamed_.push_back(table_.header_.size());
      } else if (!name && !known.names().empty()) {
        unknown.emplace_back(field);
      }
      table_.header_.emplace_back(name.value_or(field));
    }
    for (auto column = written_header_.size(); column < written_width_; ++column) {
      unnamed_.push_back(column);
    }
    if (auto const missing = known.missing_in(written_header_, columns.required);
        !missing.empty()) {
      refuse_missing(missing.front(), unknown);
    }
    auto const absent = known.missing_in(written_header_, known.names());
    for (auto const field : unknown) {
      context_.report.note(about(table_.line_, "unknown_column",
                                 fmt::format("the column \"{}\" is not read{}", shown_cell(field),
                                             did_you_mean(field, absent))));
    }
  }

  [[noreturn]] void refuse_missing(std::string_view column,
                                   std::vector<std::string_view> const& unknown) const {
    auto const nearest = nearest_name(column, unknown);
    auto const hint =
        nearest ? fmt::format("; is \"{}\" meant to be it?", shown_cell(*nearest)) : "";
    auto const header = fmt::format("{}", fmt::join(written_header_, ", "));
    throw unusable_feed{
        "missing_column",
        fmt::format("{} has no column {}: the header at line {} is \"{}\"{}", table_.name_, column,
                    table_.line_, blank_controls(shortened(header, 160)), hint)};
  }

  // Files that were joined, or exported page by page, repeat it.
  bool skip_repeated_header() {
    if (written_header_.size() < 2 || row_.fields.size() < written_header_.size() ||
        !std::equal(written_header_.begin(), written_header_.end(), row_.fields.begin())) {
      return false;
    }
    context_.report.ignore(about(row_.line, "repeated_header", "the row repeats the header"));
    return true;
  }

  // `written` counts the empty fields at the end too.
  void check_row(std::size_t written) {
    auto const named = written_header_.size();
    auto const spills = table_.fields_.size() > named && written > written_width_;
    // A row that is short as well may have lost a separator to the stray quote.
    if (has_header_ && (spills || (row_.has_stray_quote && written < named))) {
      table_.problem_ = fmt::format("{} fields where the header has {}{}", table_.fields_.size(),
                                    named, row_.has_stray_quote ? ", and a stray quote" : "");
      return;
    }
    if (row_.has_stray_quote) {
      auto const field =
          std::ranges::find_if(table_.fields_, [](auto f) { return f.contains('"'); });
      context_.report.repair(
          about(row_.line, "stray_quote",
                "a quote is not doubled; the field is read as: " +
                    (field == table_.fields_.end() ? std::string{} : shown_cell(*field))));
    }
    if (row_.folded_separators > 0 && row_.folded_separators + 1 >= named) {
      context_.report.note(about(row_.line, "quote_spans_rows",
                                 "a quoted field runs over several lines that look like rows"));
    }
    check_duplicates();
    check_unnamed();
  }

  void check_duplicates() const {
    for (auto const& [first, second] : duplicates_) {
      if (table_[first] != table_[second]) {
        throw unusable_feed{
            "duplicate_column",
            fmt::format(R"({}:{}: the column {} is there twice, with "{}" and "{}")", table_.name_,
                        row_.line, table_.header_[first], shown_cell(table_[first]),
                        shown_cell(table_[second]))};
      }
    }
  }

  void check_unnamed() {
    std::erase_if(unnamed_, [this](std::size_t column) {
      if (table_[column].empty()) {
        return false;
      }
      context_.report.note(about(row_.line, "unknown_column",
                                 fmt::format("column {} has no name, so \"{}\" is not read",
                                             column + 1, shown_cell(table_[column]))));
      return true;
    });
  }

  table_reader& table_;
  table_options options_;
  table_context context_;
  std::uint64_t& rows_read_;
  bool has_header_;
  std::unique_ptr<row_source> source_;
  source_row row_;
  std::deque<saved_row> saved_;
  saved_row replayed_;
  std::uint64_t blank_rows_ = 0;

  std::vector<std::string> written_header_;  // without empty names at the end
  std::size_t written_width_ = 0;            // with them
  std::vector<std::pair<std::size_t, std::size_t>> duplicates_;
  std::vector<std::size_t> unnamed_;  // until a value in one is reported
};

table_reader::table_reader(byte_source& source,
                           std::string name,
                           table_columns const& columns,
                           import_report& report,
                           table_options const& options)
    : name_{std::move(name)},
      state_{std::make_unique<state>(*this, source, columns, report, options)} {}

table_reader::~table_reader() = default;

std::optional<std::size_t> table_reader::column(std::string_view name) const {
  auto const found = std::ranges::find(header_, name);
  return found == header_.end() ? std::nullopt
                                : std::optional{static_cast<std::size_t>(found - header_.begin())};
}

table_row table_reader::next() {
  return state_->next();
}

comma_use table_reader::commas() const {
  return state_->commas();
}

}  // namespace chepiao
