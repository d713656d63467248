#include "sales/quota/demand_forecast.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/cell_text.h"
#include "catalog/feed/cell_values.h"
#include "catalog/timetable/side_table.h"
#include "platform/text/encoding.h"

namespace chepiao {
namespace {

std::string required_cell(side_table const& rows, char const* column) {
  if (rows[column].empty()) {
    rows.fail(fmt::format("{} is empty", column));
  }
  return std::string{unguarded_cell(rows[column])};
}

std::optional<int> weekday_in(side_table const& rows) {
  auto const text = rows["weekday"];
  if (text.empty()) {
    return std::nullopt;
  }
  auto const number = parse_scaled(text, 0);
  if (!number || *number < 1 || *number > 7) {
    rows.fail("weekday is 1 (Monday) to 7, or empty");
  }
  return static_cast<int>(*number - 1);
}

std::vector<double> requests_in(side_table const& rows) {
  constexpr auto kRequestsMax = 100'000.0;
  auto out = std::vector<double>{};
  for (auto left = rows["by_day"]; !left.empty();) {
    auto const word = left.substr(0, left.find(' '));
    left.remove_prefix(std::min(word.size() + 1, left.size()));
    if (word.empty()) {
      continue;
    }
    auto const number = parse_decimal(word, comma_use::decimal);
    if (!number || number->to_double() < 0 || number->to_double() > kRequestsMax) {
      rows.fail("by_day has numbers from 0 to 100,000, separated by spaces");
    }
    out.push_back(number->to_double());
  }
  if (out.empty() || out.size() > forecast_row::kDaysMax) {
    rows.fail("by_day has 1 to 64 numbers");
  }
  return out;
}

}  // namespace

std::vector<forecast_row> parse_forecasts(std::string_view csv) {
  auto source = text_source{csv};
  auto unused = import_report{};
  auto rows =
      side_table{{source, "forecasts.csv", unused, std::string{kUtf8}},
                 "bad_forecasts",
                 {.required = {"train", "class", "from", "to", "by_day"}, .optional = {"weekday"}},
                 {.rows = kForecastRowsMax}};
  auto out = std::vector<forecast_row>{};
  auto tables = std::set<std::tuple<std::string, std::optional<int>, std::string>>{};
  while (rows.next()) {
    auto row = forecast_row{.train = required_cell(rows, "train"),
                            .weekday = weekday_in(rows),
                            .place_class = required_cell(rows, "class"),
                            .from = required_cell(rows, "from"),
                            .to = required_cell(rows, "to"),
                            .by_day = requests_in(rows)};
    tables.emplace(row.train, row.weekday, row.place_class);
    if (tables.size() > kForecastTablesMax) {
      rows.fail("at most 2,000 combinations of train, weekday and class");
    }
    out.push_back(std::move(row));
  }
  return out;
}

std::string forecasts_csv(std::span<forecast_row const> rows) {
  auto out = std::string{"train,weekday,class,from,to,by_day\n"};
  for (auto const& row : rows) {
    out += fmt::format("{},{},{},{},{},{:.2f}\n", csv_field(guarded_cell(row.train)),
                       row.weekday ? std::to_string(*row.weekday + 1) : "",
                       csv_field(guarded_cell(row.place_class)), csv_field(guarded_cell(row.from)),
                       csv_field(guarded_cell(row.to)), fmt::join(row.by_day, " "));
  }
  return out;
}

}  // namespace chepiao
