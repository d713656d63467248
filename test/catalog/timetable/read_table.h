#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "catalog/feed/table_reader.h"

namespace chepiao::test {

using lines = std::vector<std::string>;

// Everything that table_reader makes of a file, as text.
struct table_outcome {
  lines rows;      // the header, then "2: a|b" for a good row and "3! problem" for a malformed one
  lines findings;  // "line reason" of repairs, ignored rows and notes
  std::string code;  // of the refusal, if any
  std::string message;
  import_report report;
};

// Hands out a few bytes at a time, so that no result depends on how a source delivers them.
class trickle_source final : public byte_source {
 public:
  explicit trickle_source(std::string_view text) : text_{text} {}
  std::size_t read(std::span<char> buffer) override {
    return text_.read(buffer.first(std::min<std::size_t>(buffer.size(), 61)));
  }

 private:
  text_source text_;
};

inline table_outcome read_table(std::string_view bytes,
                                table_columns const& columns = {.required = {"a", "b"},
                                                                .optional = {"stop_name"}},
                                table_options const& options = {}) {
  auto out = table_outcome{};
  try {
    auto source = trickle_source{bytes};
    auto table = table_reader{source, "t.csv", columns, out.report, options};
    if (!table.empty()) {
      out.rows.push_back(fmt::format("{}", fmt::join(table.header(), "|")));
    }
    for (auto row = table.next(); row != table_row::end; row = table.next()) {
      auto text = fmt::format("{}: ", table.line());
      for (auto i = std::size_t{0}; i < table.field_count(); ++i) {
        text.append(i == 0 ? "" : "|").append(table[i]);
      }
      out.rows.push_back(
          row == table_row::good ? text : fmt::format("{}! {}", table.line(), table.problem()));
    }
  } catch (unusable_feed const& refusal) {
    out.code = refusal.code();
    out.message = refusal.what();
  }
  for (auto const* list : {&out.report.findings, &out.report.ignored_rows, &out.report.notes}) {
    for (auto const& finding : *list) {
      out.findings.push_back(fmt::format("{} {}", finding.line, finding.reason));
    }
  }
  return out;
}

}  // namespace chepiao::test
