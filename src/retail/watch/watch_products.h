#pragma once

#include <cstddef>
#include <optional>

#include "catalog/fare/products.h"
#include "platform/base/result.h"
#include "retail/watch/watch_job.h"
#include "sales/inventory/availability.h"

// The fare, the extras and the promo code that a watch job asks for.

namespace chepiao {

// Null if the catalog no longer has it.
product const* fare_of_job(product_book const&, watch_wish const&);

// What no train can cure. Refusals: unknown_product, product_not_offered, too_many_extras; and
// invalid_field for extras with `waitlist`, which keeps no place for them.
result<void> check_watch_products(watch_wish const&, product_book const&);

// For how many of the passengers, from the first on, a ride has their fare and their extras left.
// `counts` are null where nobody ever held from the departure.
std::size_t passengers_with_products(watch_wish const&,
                                     product_book const&,
                                     product_ride const&,
                                     product_sale,
                                     free_counts const* counts);

std::optional<promo_claim> promo_of_job(watch_wish const&);
bool is_promo_refusal(refusal const&);

}  // namespace chepiao
