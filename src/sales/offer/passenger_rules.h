#pragma once

#include <cstddef>
#include <span>
#include <string_view>

#include "catalog/fare/type_code.h"
#include "platform/base/result.h"
#include "sales/command/command.h"
#include "sales/offer/rules.h"

// What the catalog's passenger types mean for a sale.

namespace chepiao {

// Sets `category` to the code of the operator's type if the tariff has one, and `type` to the
// built-in type whose rules apply: `child` for whoever needs a companion. False for a type that
// is not offered; a code that the tariff does not know becomes an adult.
bool resolve_type(tariff const&, passenger_ref&);
// The same for all. Refusal: invalid_field.
result<void> resolve_types(tariff const&, std::span<passenger_ref>);

// The rest is for passengers that are resolved. `category` is as in passenger_ref.

passenger_category const* category_of(tariff const&, std::string_view category);  // may be null
bool needs_companion(selling_rules const&, passenger_type, std::string_view category);
int trips_per_year(selling_rules const&, passenger_type, std::string_view category);  // 0: any
// What the passenger's tickets record of the type.
shared_offer offer_of_type(selling_rules const&, passenger_ref const&);

// The passenger of a held_ticket or a waiting_passenger.
template <typename Sold>
passenger_ref passenger_of(Sold const& sold) {
  return {.passenger = sold.passenger,
          .document = sold.document,
          .type = sold.type,
          .category = sold.offer->passenger.code};
}

}  // namespace chepiao
