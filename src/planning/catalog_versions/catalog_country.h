#pragma once

#include <optional>
#include <string>

#include "catalog/bundle/catalog_bundle.h"

// The operator's country, as a catalog states or implies it.

namespace chepiao {

// The one that the operator chose, else implied_country().
std::string country_of(catalog_bundle const&);

// The seller's country, else the one in the seller's address, else that of the time zone, else
// that of the currency, else kUnknownCountry.
std::string implied_country(catalog_bundle const&);

// `seller.country` of invoices.toml, as it is written there.
std::optional<std::string> stated_seller_country(catalog_bundle const&);

}  // namespace chepiao
