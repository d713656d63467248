#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "catalog/feed/table_reader.h"
#include "platform/base/check.h"
#include "platform/text/utf8.h"

namespace chepiao::fuzz {

// Reads a table and parses every field as every kind of value. Whatever the bytes are, the limits
// hold and all text is UTF-8. Returns that text, for comparing two readings.
inline std::vector<std::string> checked_table(byte_source& source, table_columns const& columns) {
  constexpr auto kLimits = table_limits{.row_bytes = 256, .fields = 8, .rows = 64};
  auto texts = std::vector<std::string>{};
  auto report = import_report{};
  try {
    auto table = table_reader{source, "table.csv", columns, report, {.limits = kLimits}};
    texts = table.header();
    for (auto row = table.next(); row != table_row::end; row = table.next()) {
      CHECK(table.rows() <= kLimits.rows && table.field_count() <= kLimits.fields);
      CHECK(table.problem().empty() == (row == table_row::good));
      texts.push_back(table.problem());
      for (auto i = std::size_t{0}; i < table.field_count(); ++i) {
        auto const& field = texts.emplace_back(table[i]);
        if (auto const day = parse_date(field)) {
          CHECK(parse_date(to_text(*day)) == *day);
        }
        auto const time = parse_time(field).value_or(0);
        CHECK(time >= 0 && time < 1'000 * 3'600);
        if (auto const whole = parse_whole(field)) {
          CHECK(parse_whole(std::to_string(*whole)) == *whole);
        }
        CHECK(parse_decimal(field, table.commas()).value_or(decimal_number{}).decimals >= 0);
      }
    }
  } catch (unusable_feed const& refusal) {
    texts.emplace_back(refusal.what());
  }
  for (auto const* list : {&report.findings, &report.ignored_rows, &report.notes}) {
    for (auto const& finding : *list) {
      texts.push_back(finding.detail);
    }
  }
  for (auto const& text : texts) {
    CHECK(is_utf8(text));
  }
  return texts;
}

}  // namespace chepiao::fuzz
