#include "identity/accounts/traveller_type.h"

#include <chrono>

#include "catalog/fare/passenger_types.h"
#include "catalog/fare/type_code.h"
#include "identity/accounts/document.h"
#include "sales/command/refusals.h"
#include "sales/live_catalog/live_catalog.h"
#include "sales/offer/party.h"

namespace chepiao {

std::string_view type_code_of(traveller const& who) {
  return type_code(who.type, who.category);
}

result<void> check_traveller_age(catalog_snapshot const& catalog,
                                 traveller const& who,
                                 bool on_lap,
                                 service_day day) {
  auto const type = type_code_of(who);
  auto const is_child = who.type == passenger_type::child;
  auto const* const own = find_category(catalog.prices(), type);
  if (!is_child && own == nullptr) return {};
  auto const born = birth_date_in(who.document, who.document_number);
  if (!born) return {};
  auto const age = age_on(*born, std::chrono::sys_days{std::chrono::days{day.days}});
  return check_age(catalog.prices(), catalog.limits, type, on_lap, age);
}

}  // namespace chepiao
