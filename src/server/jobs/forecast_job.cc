#include "server/jobs/forecast_job.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <stdexcept>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/timetable/position.h"
#include "sales/quota/bid_price_quota.h"
#include "sales/quota/demand_estimate.h"
#include "sales/quota/demand_forecast.h"
#include "sales/read_model/past_sales.h"

namespace chepiao::app {
namespace {

constexpr auto kHistoryDays = 56;
constexpr auto kDeparturesMin = std::size_t{3};  // for a forecast, and for one of a weekday
constexpr auto kBusyPercent = 70U;               // emptier trains would get prices of zero

using departures_by_day = std::map<service_day, past_departure>;

// One forecast for each weekday if all have enough departures, else one for all days.
std::map<std::optional<int>, std::vector<past_departure>> grouped_by_weekday(
    departures_by_day const& days) {
  auto by_weekday = std::map<std::optional<int>, std::vector<past_departure>>{};
  auto all = std::vector<past_departure>{};
  for (auto const& [day, sales] : days) {
    by_weekday[weekday(day)].push_back(sales);
    all.push_back(sales);
  }
  auto const has_enough = [](auto const& group) { return group.second.size() >= kDeparturesMin; };
  if (std::ranges::all_of(by_weekday, has_enough)) {
    return by_weekday;
  }
  return {{std::nullopt, std::move(all)}};
}

// Turns the sales of one service after another into forecasts.
class forecaster {
 public:
  explicit forecaster(timetable const& schedule) : schedule_{schedule} {}

  void add(sold_seats const& sold) {
    if (run_ == nullptr || run_->id != sold.departure.service) {
      finish_service();
      run_ = schedule_.find(sold.departure.service);
    }
    auto const days = std::clamp<std::int64_t>(sold.before_departure / std::chrono::days{1}, 0,
                                               forecast_row::kDaysMax - 1);
    if (auto const stops = stretch_between(*run_, sold.from, sold.to)) {
      sales_[sold.place_class][sold.departure.day].push_back(
          {*stops, static_cast<std::size_t>(days), sold.tickets});
    }
  }

  void finish_service() {
    for (auto const& [place_class, days] : std::exchange(sales_, {})) {
      auto const* const of_class = schedule_.seats_of(*run_, place_class);
      if (of_class == nullptr || days.size() < kDeparturesMin) {
        continue;
      }
      has_history = true;
      for (auto const& [day, departures] : grouped_by_weekday(days)) {
        add_table(*of_class, day, departures);
      }
    }
  }

  std::vector<forecast_row> rows;
  std::size_t left_out = 0;  // tables beyond the limits
  bool has_history = false;

 private:
  void add_table(class_seats const& of_class,
                 std::optional<int> day,
                 std::vector<past_departure> const& departures) {
    auto const seats = static_cast<std::uint16_t>(of_class.seats.size());
    auto const was_busy = [&](past_departure const& each) {
      return peak_load(run_->segments(), each) * 100 >= kBusyPercent * seats;
    };
    auto const key = std::tuple{run_->numbers.front(), day, of_class.place_class};
    // Two services with one number would otherwise add up.
    if (std::ranges::none_of(departures, was_busy) || tables_.contains(key)) {
      return;
    }
    auto demand = estimate_demand(run_->segments(), seats, departures);
    if (tables_.size() == kForecastTablesMax || rows.size() + demand.size() > kForecastRowsMax) {
      ++left_out;
      return;
    }
    tables_.insert(key);
    for (auto& each : demand) {
      rows.push_back({.train = run_->numbers.front(),
                      .weekday = day,
                      .place_class = schedule_.place_classes[position(of_class.place_class)].code,
                      .from = code_at(each.stops.from),
                      .to = code_at(each.stops.to),
                      .by_day = std::move(each.by_day)});
    }
  }

  std::string const& code_at(stop_index stop) const {
    return schedule_.stations[position(run_->calls[position(stop)].at)].code;
  }

  timetable const& schedule_;
  service const* run_ = nullptr;
  std::map<place_class_id, departures_by_day> sales_;
  std::set<std::tuple<std::string, std::optional<int>, place_class_id>> tables_;
};

std::vector<service_id> services_with_bid_prices(catalog_snapshot const& catalog) {
  auto out = std::vector<service_id>{};
  for (auto const& run : catalog.schedule().services) {
    if (catalog.quotas && !run.calls.empty() && run.calls.size() <= bid_price_quota::kStopsMax &&
        catalog.quotas->book().uses_bid_prices(run)) {
      out.push_back(run.id);
    }
  }
  return out;
}

}  // namespace

std::string refresh_forecasts(catalog_service& versions,
                              catalog_snapshot const& in_effect,
                              std::filesystem::path const& data_folder,
                              instant now) {
  auto const services = services_with_bid_prices(in_effect);
  if (services.empty()) {
    return "no service sells by bid prices";
  }
  auto const today = in_effect.schedule().today(now);
  auto made = forecaster{in_effect.schedule()};
  visit_past_sales(data_folder, services, today + -kHistoryDays, today + -1,
                   [&](sold_seats const& sold) { made.add(sold); });
  made.finish_service();
  if (!made.has_history) {
    return "too few past departures for a forecast";
  }
  auto next = versions.in_force();
  auto const text = made.rows.empty() ? std::string{} : forecasts_csv(made.rows);
  if (std::exchange(next.content.forecasts, text) == text) {
    return "the forecasts are unchanged";
  }
  auto const done = versions.activate({.content = std::move(next.content),
                                       .parent = next.info.number,
                                       .origin = {.source = version_source::forecast}});
  if (!done || !done->version) {
    auto const code = done ? done->refusal() : done.error().code;
    throw std::runtime_error{
        fmt::format("the forecasts were not activated: {}", row_of(code).wire_code)};
  }
  return fmt::format("{} forecasts are in catalog version {}{}", made.rows.size(),
                     std::to_underlying(done->version->number),
                     made.left_out > 0
                         ? fmt::format("; {} price tables are beyond the limit", made.left_out)
                         : "");
}

}  // namespace chepiao::app
