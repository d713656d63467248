#pragma once

// Prices with dates: tariff::earlier.

#include <memory>
#include <optional>

#include "catalog/fare/tariff.h"

namespace chepiao {

// Pairs, areas, bands and rates alone.
std::shared_ptr<tariff const> price_tables_of(tariff const&);
void set_price_tables(tariff&, tariff const& tables);

// Whether they would be stored alike.
bool have_same_price_tables(tariff const&, tariff const&);

// The first day of the latest prices, if earlier ones still apply today.
std::optional<service_day> latest_prices_from(tariff const&, service_day today);

}  // namespace chepiao
