#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/decoded_text.h"
#include "catalog/feed/row_source.h"
#include "platform/text/ascii.h"
#include "platform/text/utf8.h"

// Delimited text: RFC 4180, and the ways in which real files depart from it.

namespace chepiao {
namespace {

constexpr auto kFieldSeparators =
    std::to_array<std::string_view>({",", ";", "\t", "|", "，", "；"});

std::size_t occurrences(std::string_view text, std::string_view part) {
  auto count = std::size_t{0};
  for (auto at = text.find(part); at != std::string_view::npos; at = text.find(part, at + 1)) {
    ++count;
  }
  return count;
}

// "\r\r\n" is what a CRLF becomes when it is written in text mode on Windows.
std::size_t line_end_size(std::string_view text) {
  if (text.starts_with("\r\r\n")) {
    return 3;
  }
  return text.starts_with("\r\n") ? 2 : std::min<std::size_t>(text.size(), 1);
}

// Splits the first row off a text.
class row_splitter {
 public:
  // With `has_line_feeds`, a CR before a separator is padding, as `paste` leaves it.
  row_splitter(std::string_view separator, bool has_line_feeds)
      : separator_{separator}, has_line_feeds_{has_line_feeds} {}

  struct extent {
    std::size_t bytes = 0;  // without the line end
    std::size_t lines = 1;
  };

  // The fields point into the text or into this, until the next call.
  extent split(std::string_view text, source_row& row) {
    text_ = text;
    lines_ = 1;
    unescaped_.clear();
    unescaped_.reserve(text.size());  // so that appending moves no earlier field
    row.fields.clear();
    row.problem.clear();
    row.has_stray_quote = false;
    row.folded_separators = 0;
    for (auto at = std::size_t{0};; at += separator_.size()) {
      at = skip_padding(at);
      if (at < text_.size() && text_[at] == '"') {
        at = take_quoted(at, row);
      } else {
        at = take_plain(at, row);
      }
      if (!separator_at(at)) {
        return {at, lines_};
      }
    }
  }

  std::string_view separator() const { return separator_; }

 private:
  bool separator_at(std::size_t at) const {
    return at < text_.size() && text_[at] == separator_.front() &&
           (separator_.size() == 1 || text_.substr(at).starts_with(separator_));
  }

  bool line_ends_at(std::size_t at) const {
    return at == text_.size() || text_[at] == '\n' ||
           (text_[at] == '\r' && !(has_line_feeds_ && separator_at(at + 1)));
  }

  bool field_ends_at(std::size_t at) const { return line_ends_at(at) || separator_at(at); }

  std::size_t skip_padding(std::size_t at) const {
    while (at < text_.size() && static_cast<unsigned char>(text_[at]) <= ' ' &&
           !field_ends_at(at)) {
      ++at;
    }
    return at;
  }

  std::size_t take_plain(std::size_t begin, source_row& row) const {
    auto const first_of_separator = separator_.front();
    auto const* const bytes = text_.data();
    auto const size = text_.size();
    auto end = begin;
    while (end < size &&
           ((bytes[end] != first_of_separator && bytes[end] != '\n' && bytes[end] != '\r') ||
            !field_ends_at(end))) {
      ++end;
    }
    row.fields.push_back(without_formula(trim_cell({bytes + begin, end - begin})));
    return end;
  }

  // Exports write ="007" to stop Excel from dropping the zeros.
  static std::string_view without_formula(std::string_view field) {
    auto const is_formula = field.size() >= 3 && field[0] == '=' && field[1] == '"' &&
                            field.find('"', 2) == field.size() - 1;
    return is_formula ? field.substr(2, field.size() - 3) : field;
  }

  std::size_t take_quoted(std::size_t open, source_row& row) {
    auto close = text_.find('"', open + 1);
    while (close != std::string_view::npos && text_.substr(close).starts_with("\"\"")) {
      close = text_.find('"', close + 2);
    }
    if (close == std::string_view::npos || !field_ends_at(skip_padding(close + 1))) {
      return take_badly_quoted(open, row);
    }
    auto const inner = text_.substr(open + 1, close - open - 1);
    auto const lines_before = lines_;
    row.fields.push_back(without_formula(trim_cell(unescape(inner))));
    if (lines_ > lines_before) {
      row.folded_separators += occurrences(inner, separator_);
    }
    return skip_padding(close + 1);
  }

  std::string_view unescape(std::string_view inner) {
    if (std::ranges::none_of(inner, [](char c) { return c == '"' || c == '\r' || c == '\n'; })) {
      return inner;
    }
    auto const begin = unescaped_.size();
    while (!inner.empty()) {
      auto const c = inner.front();
      if (c == '\r' || c == '\n') {
        ++lines_;
        unescaped_ += '\n';
        inner.remove_prefix(line_end_size(inner));
      } else {
        unescaped_ += c;
        inner.remove_prefix(c == '"' ? 2 : 1);
      }
    }
    return std::string_view{unescaped_}.substr(begin);
  }

  // A field such as "Altdorf "Ost" Bf", "Ost" Bf or "5" disk". It stays within its line, so that a
  // stray quote cannot swallow the rows after it.
  std::size_t take_badly_quoted(std::size_t open, source_row& row) {
    auto quotes = 1;
    auto last_quote = open;
    auto end = open + 1;
    for (;; ++end) {
      auto const may_close = last_quote != open && text_[last_quote - 1] != ' ';
      if (may_close && field_ends_at(end) &&
          (quotes % 2 == 0 || skip_padding(last_quote + 1) == end)) {
        break;
      }
      if (line_ends_at(end)) {
        row.problem = "a quote is never closed";
        return take_plain(open + 1, row);
      }
      if (text_[end] == '"') {
        ++quotes;
        last_quote = end;
      }
    }
    auto field = trim_cell(text_.substr(open, end - open));
    auto const second = field.find('"', 1);
    auto const second_closes = quotes % 2 == 0 &&
                               !std::string_view{" \\(\""}.contains(field[second - 1]) &&
                               field.substr(second + 1).starts_with(' ');
    if (field.ends_with('"') && !second_closes) {
      field = field.substr(1, field.size() - 2);
    }
    auto const begin = unescaped_.size();
    for (auto i = std::size_t{0}; i < field.size(); ++i) {
      if (!field.substr(i).starts_with("\\\"")) {
        unescaped_ += field[i];
      }
    }
    row.fields.push_back(trim_cell(std::string_view{unescaped_}.substr(begin)));
    row.has_stray_quote = true;
    return end;
  }

  std::string_view separator_;
  bool has_line_feeds_;
  std::string_view text_;
  std::string unescaped_;
  std::size_t lines_ = 1;
};

class delimited_rows final : public row_source {
 public:
  delimited_rows(byte_source& source, std::string start, table_context const& table)
      : table_{table}, text_{source, std::move(start), table.options.encoding} {
    fill();
    at_ = buffer_.starts_with(kUtf8Mark) ? kUtf8Mark.size() : 0;
    auto const has_line_feeds = window().contains('\n');
    auto const declared = take_declared_separator();
    splitter_.emplace(declared ? *declared : detect_separator(has_line_feeds), has_line_feeds);
  }

  bool next(source_row& row) override {
    fill();
    if (at_ == buffer_.size()) {
      return false;
    }
    auto const text = window();
    auto const extent = splitter_->split(text, row);
    row.line = line_;
    if (extent.bytes > table_.options.limits.row_bytes) {
      refuse_long_row(table_, line_);
    }
    if (row.fields.size() > table_.options.limits.fields) {
      refuse_wide_row(table_, line_);
    }
    report_encoding_problems(text.substr(0, extent.bytes), row);
    at_ += extent.bytes + line_end_size(text.substr(extent.bytes));
    line_ += extent.lines;
    return true;
  }

  // Spreadsheets separate with semicolons where the comma is the decimal mark.
  comma_use commas() const override {
    return splitter_->separator() == ";" ? comma_use::decimal : comma_use::unknown;
  }

 private:
  // Enough to see that a row is too long, or how its line ends.
  std::size_t window_size() const { return table_.options.limits.row_bytes + 8; }
  std::string_view window() const { return std::string_view{buffer_}.substr(at_, window_size()); }

  void fill() {
    while (!at_end_ && buffer_.size() - at_ < window_size()) {
      buffer_.erase(0, std::exchange(at_, 0));
      at_end_ = !text_.append_to(buffer_);
      table_.report.encodings[table_.name] = text_.encoding();
    }
  }

  // Excel's first line "sep=;".
  std::optional<std::string_view> take_declared_separator() {
    auto const text = window();
    auto const line = text.substr(0, text.find_first_of("\r\n"));
    auto const bare = trim(line, "\" ");
    if (bare.size() < 5 || !equals_ignoring_case(bare.substr(0, 4), "sep=")) {
      return std::nullopt;
    }
    auto after = bare.substr(4);
    take_code_point(after);
    declared_ = bare.substr(4, bare.size() - 4 - after.size());
    if (declared_.empty() || declared_ == "\"" || !trim(after, declared_).empty()) {
      return std::nullopt;
    }
    at_ += line.size() + line_end_size(text.substr(line.size()));
    ++line_;
    return declared_;
  }

  // The separator that reveals the most known columns; failing that, the one that first splits a
  // row, and into the most fields.
  std::string_view detect_separator(bool has_line_feeds) const {
    struct merit {
      std::size_t known_columns = 0;
      std::size_t earliness = 0;
      std::size_t fields = 0;
      auto operator<=>(merit const&) const = default;
    };
    auto best = std::pair{merit{}, kFieldSeparators.front()};
    auto row = source_row{};
    for (auto const separator : kFieldSeparators) {
      auto splitter = row_splitter{separator, has_line_feeds};
      auto text = window();
      for (auto left = kHeaderSearchRows; left > 0 && !text.empty();) {
        text.remove_prefix(splitter.split(text, row).bytes);
        text.remove_prefix(line_end_size(text));
        if (std::ranges::all_of(row.fields, &std::string_view::empty)) {
          continue;
        }
        auto const known = table_.known_columns_in(row.fields);
        auto const found = merit{known, left--, row.fields.size()};
        if ((known > 0 || found.fields > 1) && found > best.first) {
          best = {found, separator};
        }
      }
    }
    return best.second;
  }

  void report_encoding_problems(std::string_view text, source_row const& row) {
    if (text_.has_replacements() && text.contains(kUtf8Replacement)) {
      table_.report.repair({table_.name, row.line, "not_utf8",
                            fmt::format("bytes that are not {} were replaced", text_.encoding())});
    }
    if (text_.is_certain() || doubt_is_reported_) {
      return;
    }
    auto const example = std::ranges::find_if_not(row.fields, is_ascii_text);
    if (example != row.fields.end()) {
      doubt_is_reported_ = true;
      table_.report.note({table_.name, row.line, "encoding_uncertain",
                          fmt::format("the encoding is uncertain; read as {}, this line has \"{}\"",
                                      text_.encoding(), blank_controls(shortened(*example, 60)))});
    }
  }

  table_context const& table_;
  decoded_text text_;
  std::string buffer_;
  std::size_t at_ = 0;
  std::uint64_t line_ = 1;
  std::string declared_;
  std::optional<row_splitter> splitter_;
  bool at_end_ = false;
  bool doubt_is_reported_ = false;
};

}  // namespace

std::unique_ptr<row_source> open_delimited_rows(byte_source& source,
                                                std::string start,
                                                table_context const& table) {
  return std::make_unique<delimited_rows>(source, std::move(start), table);
}

}  // namespace chepiao
