#include "retail/watch/watch_products.h"

#include "sales/command/product_refusals.h"
#include "sales/command/refusals.h"
#include "sales/offer/fares.h"
#include "sales/orders/order_service.h"

namespace chepiao {

result<void> check_watch_products(watch_wish const& wish, product_book const& products) {
  constexpr auto kChannel = sales::channel_of(sales::order_source::watch);
  auto const* const fare = find_fare(products, wish.product);
  if (fare == nullptr) return refuse(refusal_code::unknown_product, "product");
  auto const may_wait = wish.waitlist && !wish.only_tell && !wish.dry;
  if (may_wait && fare->capacity) return refuse(refusal_code::product_not_offered, "waitlist");
  for (auto const& who : wish.passengers) {
    if (!who.on_lap && !is_sold_to(*fare, kChannel, who)) {
      return refuse(refusal_code::product_not_offered, "product");
    }
  }
  return check_party_extras(products, kChannel, wish.passengers);
}

std::optional<promo_claim> promo_of_job(watch_wish const& wish) {
  return wish.promo_code.empty() ? std::nullopt
                                 : std::optional{promo_claim{.code = wish.promo_code}};
}

bool is_promo_refusal(refusal const& why) {
  return why.field == "promo_code";
}

}  // namespace chepiao
