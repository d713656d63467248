// The public lists of products, and of a ride's extras.

#include <vector>

#include "contract/products.h"
#include "sales/availability/coaches_run.h"
#include "sales/availability/published_leg.h"
#include "sales/command/refusals.h"
#include "sales/offer/extra_offers.h"
#include "sales/offer/fares.h"
#include "server/common/fare_offers.h"
#include "server/common/product_json.h"
#include "server/common/stretch.h"
#include "server/contract/money.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/endpoints.h"

namespace chepiao::api::v1 {
namespace {

std::vector<contract::text> passenger_types_json(product const& what) {
  auto const& codes = what.conditions.passenger_types;
  return {codes.begin(), codes.end()};
}

contract::Product product_json(public_context const& c, product const& what) {
  auto out = contract::Product{.code = what.name.code,
                               .name = what.name.name_zh,
                               .name_en = what.name.name_en,
                               .kind = kind_name(what.kind),
                               .description = what.description_zh,
                               .description_en = what.description_en,
                               .percent = what.percent,
                               .amount = contract::money(what.amount, c.schedule.money),
                               .scope = scope_json(c.schedule, what.conditions.rides),
                               .passenger_types = passenger_types_json(what),
                               .days_ahead_min = what.conditions.days_ahead_min};
  if (what.kind == product_kind::fare) {
    out.default_ = &what == &c.catalog.products.default_fare();
  }
  if (what.kind == product_kind::fare || what.kind == product_kind::extra) {
    out.limited = what.capacity.has_value();
  }
  if (what.kind == product_kind::extra) {
    out.category = category_name(what.category);
    out.per_ticket_max = what.per_ticket_max;
    out.has_seats = !what.seats.empty();
  }
  auto const& days = what.conditions.travel;
  if (days.from != kAllDays.from) out.travel_from = days.from;
  if (days.until != kAllDays.until) out.travel_until = days.until;
  if (what.kind == product_kind::pass) {
    out.rides.emplace(contract::only_if(what.pass.rides > 0, contract::integer{what.pass.rides}));
    out.valid_days = what.pass.valid_days;
    out.refund_fee_percent = what.pass.refund_fee_percent;
    out.without_reservation = contract::only_if(what.pass.boards_without_reservation, true);
  }
  return out;
}

result<contract::Products> list_products(public_context const& c,
                                         contract::ListProductsQuery const& query) {
  auto const& all = c.catalog.products;
  auto const today = c.schedule.today(c.time.now());
  auto out = contract::Products{
      .products = {}, .return_percent = all.return_percent, .group_discounts = {}};
  for (auto const& each : all.products) {
    if (is_on_sale_today(each, today, channel_called(query.channel).value())) {
      out.products.push_back(product_json(c, each));
    }
  }
  for (auto const& group : all.groups) {
    out.group_discounts.push_back(
        {.passengers_min = group.passengers_min, .percent = group.percent});
  }
  return out;
}

result<contract::ExtraOffers> list_extras(public_context const& c,
                                          contract::ListExtrasQuery const& query) {
  auto const& schedule = c.schedule;
  auto const now = c.time.now();
  auto const departure = TRY(departure_of(schedule, c.path(), "id"));
  auto const& run = *departure.run;
  auto const between = TRY(stretch_between(schedule, run, query.from, query.to, ""));
  auto const stops = stretch{between.from, between.to};
  auto const place_class = TRY(class_called(schedule, query.class_, "class"));
  auto const at = point_of_sale{c.version.rules, {channel_called(query.channel).value(), now}};
  auto const* const counts = c.inventory.seats().find(departure.id);
  auto const* const seats = coaches_run(schedule, run, counts).find(place_class);
  if (seats == nullptr) return refuse(refusal_code::unknown_class, "class");
  auto const leg =
      published_leg(run, journey_on(schedule, run, departure.id, stops), counts, *seats);
  auto out = contract::ExtraOffers{};
  for (auto const& offer : extra_offers(at, leg, TRY(standard_fare(at, leg, stops, {})))) {
    auto const& each = *offer.extra;
    out.extras.push_back(
        {.code = each.name.code,
         .name = each.name.name_zh,
         .name_en = each.name.name_en,
         .category = category_name(each.category),
         .description = each.description_zh,
         .description_en = each.description_en,
         .price = contract::money(offer.price, schedule.money),
         .per_ticket_max = each.per_ticket_max,
         .passenger_types = passenger_types_json(each),
         .available = offer.left.transform([](int left) { return contract::integer{left}; })});
  }
  return out;
}

}  // namespace

void add_product_endpoints(endpoint_table& table) {
  table.add<op::listProducts>(list_products);
  table.add<op::listExtras>(list_extras);
}

}  // namespace chepiao::api::v1
