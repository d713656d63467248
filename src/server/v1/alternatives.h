#pragma once

#include "contract/schemas/AlternativesQuery.h"
#include "contract/schemas/JourneyAlternatives.h"
#include "sales/orders/order_service.h"
#include "server/endpoint/booking_access.h"

namespace chepiao::api::v1 {

// The other routes for the journey in the path that the engine would accept now, each with a quote
// for the caller. Does not block. Refusals: unknown_ticket, past_date, not_on_sale, overloaded, and
// those of stations_named().
async_result<contract::JourneyAlternatives> quoted_alternatives(request_context const&,
                                                                sales::order_service,
                                                                found_booking,
                                                                contract::AlternativesQuery const&);

}  // namespace chepiao::api::v1
