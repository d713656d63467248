#include "catalog/fare/fare_periods.h"

#include <utility>

#include "catalog/fare/tariff_wire.h"

namespace chepiao {

std::shared_ptr<tariff const> price_tables_of(tariff const& prices) {
  auto out = tariff{};
  out.rounding_step = prices.rounding_step;
  set_price_tables(out, prices);
  return std::make_shared<tariff const>(std::move(out));
}

void set_price_tables(tariff& prices, tariff const& tables) {
  prices.pairs = tables.pairs;
  prices.areas = tables.areas;
  prices.bands = tables.bands;
  prices.rates = tables.rates;
  prices.build_index();
}

bool have_same_price_tables(tariff const& a, tariff const& b) {
  return tariff_bytes(*price_tables_of(a)) == tariff_bytes(*price_tables_of(b));
}

std::optional<service_day> latest_prices_from(tariff const& prices, service_day today) {
  return prices.earlier.empty() || prices.earlier.back().last_day < today
             ? std::nullopt
             : std::optional{prices.earlier.back().last_day + 1};
}

}  // namespace chepiao
