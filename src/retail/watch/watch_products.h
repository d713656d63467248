#pragma once

#include <cstddef>
#include <optional>

#include "catalog/fare/products.h"
#include "platform/base/result.h"
#include "retail/watch/watch_job.h"
#include "sales/inventory/availability.h"

// The fare, the extras and the promo code that a watch job asks for.

namespace chepiao {

// What no train can cure. Refusals: unknown_product, product_not_offered, too_many_extras.
result<void> check_watch_products(watch_wish const&, product_book const&);

std::optional<promo_claim> promo_of_job(watch_wish const&);
bool is_promo_refusal(refusal const&);

}  // namespace chepiao
