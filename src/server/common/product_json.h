#pragma once

#include <optional>
#include <string>

#include "catalog/fare/products.h"
#include "contract/schemas/ProductName.h"
#include "contract/schemas/RideScope.h"
#include "contract/schemas/TicketDiscount.h"
#include "contract/schemas/TicketExtra.h"
#include "contract/schemas/TicketPass.h"
#include "sales/command/reply.h"
#include "sales/event/discounts_by_kind.h"

// Products, and what was sold of them, in the API's types.

namespace chepiao::api {

// Nothing for a name without a code.
std::optional<contract::ProductName> product_name_json(coded_name const&);
contract::TicketExtra extra_json(sold_extra const&, currency);
contract::TicketDiscount discount_json(bundle_discount const&, currency);
// Stations that the timetable no longer has are left out.
contract::RideScope scope_json(timetable const&, ride_scope const&);

// The fields that schema Ticket and the tickets of a quote share.
template <typename Ticket>
void set_offer_fields(Ticket& out, ticket_offer const& offer, currency money) {
  out.passenger_type_name = product_name_json(offer.passenger);
  out.product = product_name_json(offer.product);
  for (auto const& unit : offer.extras) {
    (out.extras ? *out.extras : out.extras.emplace()).push_back(extra_json(unit, money));
  }
  for (auto const& discount : discounts_by_kind(offer)) {
    (out.discounts ? *out.discounts : out.discounts.emplace())
        .push_back(discount_json(discount, money));
  }
  if (offer.pass) {
    auto const& name = offer.pass->name;
    out.pass = contract::TicketPass{.pass_id = to_text(offer.pass->pass),
                                    .code = name.code,
                                    .name = name.name_zh,
                                    .name_en = name.name_en};
  }
}

// Those fields and `non_refundable`, each after a comma.
void append_offer_fields(std::string&, ticket_offer const&, currency);

// The code of the passenger's type, as the API has it.
std::string_view passenger_type_code(passenger_type, coded_name const& category);

}  // namespace chepiao::api
