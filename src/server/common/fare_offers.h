#pragma once

#include <optional>
#include <span>
#include <string>

#include "sales/offer/fare_lister.h"

// The JSON of the fares that a search lists for each class.

namespace chepiao::api {

// Whether it can be bought today for some day of travel.
bool is_on_sale_today(product const&, service_day today, sales_channel);

// ,"total":{...} if there is one.
void append_total(std::string&, std::optional<minor_units>, currency const&);

// ,"products":[...] if there are any.
void append_fares(std::string&, std::span<fare_offer const>, currency const&);

}  // namespace chepiao::api
