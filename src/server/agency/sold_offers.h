#pragma once

#include <vector>

#include "agency/nlu/proposal.h"
#include "catalog/fare/products.h"
#include "catalog/fare/tariff.h"
#include "platform/base/service_day.h"

namespace chepiao::api::agencies {

// The passenger types, fares and extras that a rail task can name today.
std::vector<intents::sold_offer> sold_offers(tariff const&, product_book const&, service_day today);

}  // namespace chepiao::api::agencies
