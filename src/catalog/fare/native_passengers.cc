#include "catalog/fare/native_passengers.h"

#include <map>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/fare_names.h"
#include "catalog/fare/passenger_types.h"
#include "catalog/feed/cell_values.h"
#include "catalog/timetable/display_name.h"
#include "platform/text/ascii.h"

namespace chepiao {
namespace {

passenger_category read_category_row(fare_table_row& row) {
  auto const number = [&row](std::string_view column) {
    return row[column].empty() ? std::nullopt
                               : std::optional{static_cast<std::int32_t>(row.number(column))};
  };
  auto out =
      passenger_category{.name = {lower_case(plain_code(row["type"])), display_name(row["name_zh"]),
                                  display_name(row["name_en"])},
                         .percent = static_cast<std::int32_t>(row.number("percent", "%")),
                         .age_min = number("age_min"),
                         .age_max = number("age_max"),
                         .proof_zh = display_name(row["proof_zh"]),
                         .proof_en = display_name(row["proof_en"]),
                         .trips_per_year = number("trips_per_year")};
  if (auto const cell = row["needs_companion"]; !cell.empty()) {
    if (auto const flag = parse_flag(cell)) {
      out.needs_companion = *flag;
    } else {
      row.reject("bad_passenger_type", value_problem("needs_companion", cell, "is not 1 or 0"));
    }
  }
  // Any other code defines a type, which anybody could then book.
  if (out.name.code == "total" || out.name.code == "sum") {
    row.reject("unknown_passenger_type",
               value_problem("type", row["type"], "is a spreadsheet's row of totals; delete it"));
  }
  if (auto const problem = check_category(out)) {
    auto const* const code = problem->field == "type"      ? "unknown_passenger_type"
                             : problem->field == "percent" ? "bad_percent"
                                                           : "bad_passenger_type";
    row.reject(code, value_problem(problem->field, row[problem->field], problem->reason_en));
  }
  return out;
}

void add_category(passenger_category type, tariff& out) {
  auto const built_in = passenger_by_name(type.name.code);
  if (built_in) {
    out.passengers.push_back({.type = *built_in, .percent = std::exchange(type.percent, 100)});
    if (type == passenger_category{.name = {type.name.code}}) {
      return;
    }
  }
  auto const is_unnamed = type.name.name_zh.empty() && type.name.name_en.empty();
  type.name = built_in && is_unnamed ? built_in_name(*built_in) : with_both_names(type.name);
  out.categories.push_back(std::move(type));
}

}  // namespace

void read_native_passengers(fare_table_folder& tables, tariff& out) {
  auto const columns = table_columns{{"type", "percent"},
                                     {"name_zh", "name_en", "age_min", "age_max", "proof_zh",
                                      "proof_en", "needs_companion", "trips_per_year"}};
  auto seen = std::map<std::string, std::pair<passenger_category, std::uint64_t>>{};
  tables.read("passengers.csv", columns, [&](fare_table_row& row) {
    auto const type = read_category_row(row);
    if (!row.usable()) {
      return;
    }
    auto const [first, is_new] = seen.try_emplace(type.name.code, type, row.line());
    auto const& [first_type, first_line] = first->second;
    if (!is_new && first_type == type) {
      row.ignore("duplicate_row", fmt::format("the same as line {}", first_line));
    } else if (!is_new) {
      row.reject("duplicate_fare", fmt::format("line {} has another price for this", first_line));
    } else if (out.categories.size() == kPassengerCategoriesMax) {
      row.reject("bad_passenger_type",
                 fmt::format("there may be at most {} types", kPassengerCategoriesMax));
    } else {
      add_category(type, out);
    }
  });
}

}  // namespace chepiao
