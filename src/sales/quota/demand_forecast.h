#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

// Forecasts of demand, as in forecasts.csv (docs/guide/bid-prices.md).

namespace chepiao {

// The requests that are expected for one pair of stations, on one departure of a train.
struct forecast_row {
  static constexpr auto kDaysMax = std::size_t{64};

  std::string train;             // one of its numbers
  std::optional<int> weekday{};  // of the departure, 0 is Monday; none: days without own rows
  std::string place_class;       // a code, like the stations
  std::string from;
  std::string to;
  std::vector<double> by_day;  // index 0 is the last 24 hours before it leaves its first stop
  friend bool operator==(forecast_row const&, forecast_row const&) = default;
};

constexpr auto kForecastRowsMax = std::size_t{100'000};
// Combinations of train, weekday and class. Each costs milliseconds and tens of kilobytes.
constexpr auto kForecastTablesMax = std::size_t{2'000};

// Throws unusable_feed "bad_forecasts" with the line and the cause. Codes are not checked, so that
// an old forecast never stands in the way of a new timetable.
std::vector<forecast_row> parse_forecasts(std::string_view csv);

// Requests are rounded to hundredths.
std::string forecasts_csv(std::span<forecast_row const>);

}  // namespace chepiao
