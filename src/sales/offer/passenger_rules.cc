#include "sales/offer/passenger_rules.h"

#include <string>

#include "catalog/fare/fare_names.h"
#include "catalog/fare/passenger_types.h"

namespace chepiao {
namespace {

// As a neutral preset leaves them. Until the operator defines types, programs that know only the
// four built-in ones keep working.
bool has_preset_types(tariff const& prices) {
  return prices.categories.size() == 1 &&
         prices.categories.front() ==
             passenger_category{.name = built_in_name(passenger_type::child)};
}

}  // namespace

passenger_category const* category_of(tariff const& prices, std::string_view category) {
  return category.empty() ? nullptr : find_category(prices, category);
}

bool resolve_type(tariff const& prices, passenger_ref& who) {
  if (who.category.empty() && prices.categories.empty()) {
    return true;
  }
  auto const code = type_code(who.type, who.category);
  auto const* const own = find_category(prices, code);
  auto const built_in = passenger_by_name(code);
  // An infant on a lap needs no fare.
  auto const is_sold = is_type_offered(prices, code) ||
                       (who.on_lap && built_in == passenger_type::child) ||
                       (built_in && has_preset_types(prices));
  who.type = own != nullptr && own->needs_companion.value_or(false)
                 ? passenger_type::child
                 : built_in.value_or(passenger_type::adult);
  who.category = own != nullptr ? own->name.code : std::string{};
  return is_sold;
}

result<void> resolve_types(tariff const& prices, std::span<passenger_ref> party) {
  for (auto i = std::size_t{0}; i < party.size(); ++i) {
    if (!resolve_type(prices, party[i])) {
      return refuse(refusal_code::invalid_field, "passengers[" + std::to_string(i) + "].type");
    }
  }
  return {};
}

bool needs_companion(selling_rules const& rules, passenger_type type, std::string_view category) {
  if (type != passenger_type::child) {
    return false;
  }
  auto const by_settings = rules.limits.children == sale_limits::child_rule::accompanied;
  auto const* const own = category_of(rules.prices, category);
  return own != nullptr ? own->needs_companion.value_or(by_settings) : by_settings;
}

int trips_per_year(selling_rules const& rules, passenger_type type, std::string_view category) {
  auto const* const own = category_of(rules.prices, category);
  if (own != nullptr && own->trips_per_year) {
    return *own->trips_per_year;
  }
  auto const is_student = category.empty() ? type == passenger_type::student
                                           : category == passenger_name(passenger_type::student);
  return is_student ? rules.limits.student_trips_per_year : 0;
}

shared_offer offer_of_type(selling_rules const& rules, passenger_ref const& who) {
  auto const* const own = category_of(rules.prices, who.category);
  if (own == nullptr) {
    return {};
  }
  return shared_offer{{.passenger = own->name,
                       .counts_trips = who.type != passenger_type::student &&
                                       trips_per_year(rules, who.type, who.category) > 0}};
}

}  // namespace chepiao
