#include "server/agency/sold_offers.h"

#include "catalog/fare/passenger_types.h"
#include "server/common/fare_offers.h"

namespace chepiao::api::agencies {

std::vector<intents::sold_offer> sold_offers(tariff const& prices,
                                             product_book const& book,
                                             service_day today) {
  using intents::offer_kind;
  auto out = std::vector<intents::sold_offer>{};
  for (auto const& each : offered_passenger_types(prices)) {
    out.push_back({offer_kind::passenger_type, each.name});
  }
  out.push_back({offer_kind::passenger_type, {"inf", "婴儿", "Infant"}});  // on a lap
  for (auto const& each : book.products) {
    if (!is_on_sale_today(each, today, sales_channel::agency)) continue;
    if (each.kind == product_kind::fare) out.push_back({offer_kind::fare, each.name});
    // The host names no seats.
    if (each.kind == product_kind::extra && each.category != extra_category::seat_choice) {
      out.push_back({offer_kind::extra, each.name, each.per_ticket_max});
    }
  }
  return out;
}

}  // namespace chepiao::api::agencies
