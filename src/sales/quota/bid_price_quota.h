#pragma once

#include <array>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "sales/inventory/quota_plan.h"
#include "sales/quota/bid_prices.h"
#include "sales/quota/demand_forecast.h"

namespace chepiao {

struct tariff;

using bid_prices_by_class = std::map<place_class_id, std::shared_ptr<bid_prices const>>;

// The admission policy of a plan that selects bid prices. A request must pass the plan's
// protections too. A class without prices has only those.
class bid_price_quota final : public admission_policy {
 public:
  static constexpr auto kStopsMax = std::size_t{100};  // longer runs get no bid prices

  // `protections` outlives it.
  bid_price_quota(static_quota const& protections, bid_prices_by_class prices)
      : protections_{protections}, prices_{std::move(prices)} {}

  std::uint16_t admitted(free_view const&, place_class_id, sale_request const&) const override;

 private:
  static_quota const& protections_;
  bid_prices_by_class prices_;
};

// The first stop at one station, and the next at the other; nothing if the run has no such part.
std::optional<stretch> stretch_between(service const&, station_id from, station_id to);

using forecast_index = std::map<std::string_view, std::vector<forecast_row const*>>;
forecast_index forecasts_by_train(std::span<forecast_row const>);

// The service's bid prices by day of the week, from Monday. Rows about stations or classes that it
// lacks are left out.
std::array<bid_prices_by_class, 7> bid_prices_of(timetable const&,
                                                 tariff const&,
                                                 service const&,
                                                 forecast_index const&);

}  // namespace chepiao
