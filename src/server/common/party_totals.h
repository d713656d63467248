#pragma once

#include "sales/offer/party.h"
#include "server/common/journey_offers.h"

namespace chepiao::api {

// Adds what the party would pay to a journey's classes and fares, and makes its cheapest choice the
// party's. The legs of a journey with changes are each priced as if bought alone, without the promo
// code, and with the passes that are valid there.
void add_party_totals(point_of_sale const&,
                      availability const&,
                      buying_party const&,
                      journey_offer&);

}  // namespace chepiao::api
