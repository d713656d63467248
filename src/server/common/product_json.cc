#include "server/common/product_json.h"

#include <vector>

#include "catalog/fare/fare_names.h"
#include "catalog/timetable/english_name.h"
#include "catalog/timetable/lines.h"
#include "catalog/timetable/station_places.h"
#include "platform/base/enum_table.h"
#include "server/contract/money.h"
#include "server/contract/writer.h"

namespace chepiao::api {
namespace {

struct offer_fields {
  std::optional<contract::ProductName> passenger_type_name;
  std::optional<contract::ProductName> product;
  std::optional<std::vector<contract::TicketExtra>> extras;
  std::optional<std::vector<contract::TicketDiscount>> discounts;
  std::optional<contract::TicketPass> pass;
};

}  // namespace

std::optional<contract::ProductName> product_name_json(coded_name const& name) {
  if (name.code.empty()) return std::nullopt;
  return contract::ProductName{.code = name.code, .name = name.name_zh, .name_en = name.name_en};
}

contract::TicketExtra extra_json(sold_extra const& unit, currency money) {
  return {.code = unit.name.code,
          .name = unit.name.name_zh,
          .name_en = unit.name.name_en,
          .category = category_name(unit.category),
          .price = contract::money(unit.price, money)};
}

contract::TicketDiscount discount_json(bundle_discount const& discount, currency money) {
  return {.kind = enum_entry(kDiscountCodes, discount.kind),
          .amount = contract::money(discount.amount, money)};
}

contract::RideScope scope_json(timetable const& schedule, ride_scope const& scope) {
  auto const texts = [](std::vector<std::string> const& list) {
    return std::vector<contract::text>(list.begin(), list.end());
  };
  auto out = contract::RideScope{.kinds = texts(scope.kinds),
                                 .numbers = texts(scope.numbers),
                                 .classes = texts(scope.classes),
                                 .stations = {}};
  auto other_stops = std::vector<contract::text>{};
  for (auto const& code : scope.stations) {
    if (auto const id = station_ever_called(schedule, code)) {
      auto const& at = *schedule.find(*id);
      out.stations.push_back({.code = at.code, .name = at.name, .name_en = english_name(at)});
      for (auto const other : places_of(schedule).members_of(*id)) {
        if (other != *id) other_stops.emplace_back(schedule.find(other)->code);
      }
    }
  }
  if (!other_stops.empty()) out.other_stops = std::move(other_stops);
  auto names = std::vector<std::string>{};
  for (auto const& kind : scope.kinds) {
    names.push_back(kind_condition_name(schedule, kind));
  }
  if (names != scope.kinds) out.kind_names = texts(names);
  return out;
}

void append_offer_fields(std::string& out, ticket_offer const& offer, currency money) {
  auto values = offer_fields{};
  set_offer_fields(values, offer, money);
  auto fields = contract::writer{out};
  fields.optional("passenger_type_name", values.passenger_type_name);
  fields.optional("product", values.product);
  fields.optional("extras", values.extras);
  fields.optional("discounts", values.discounts);
  fields.optional("pass", values.pass);
  fields.optional("non_refundable", contract::only_if(offer.forfeit > minor_units{},
                                                      contract::money(offer.forfeit, money)));
}

std::string_view passenger_type_code(passenger_type type, coded_name const& category) {
  return category.code.empty() ? passenger_name(type) : category.code;
}

}  // namespace chepiao::api
