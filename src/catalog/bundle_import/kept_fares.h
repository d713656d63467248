#pragma once

#include <optional>
#include <set>
#include <string>

#include "catalog/bundle/catalog_bundle.h"
#include "catalog/import/import.h"

namespace chepiao {

// The fares that a source has.
struct supplied_fares {
  std::optional<tariff> tables{};
  bool has_rules = false;       // multipliers, passenger rules and rounding, even if there are none
  bool has_all_prices = false;  // its prices stand for all price tables, and not only their own

  // The native tables that it has, or that its prices stand for.
  std::set<std::string, std::less<>> table_names() const;
};

// Route ids may change with each edition, so the networks of prices that stay follow their lines.
void follow_routes(tariff&, timetable const& previous, timetable const& next);

// Whether the tariff in force has prices that a timetable can go on using.
bool can_keep_fares(catalog_bundle const& in_force, timetable const& next);

// Whether they are only assumed, or have lost the rules that say which ride each fare is for.
bool are_worse_than(supplied_fares const&, tariff const& in_force);

// The tariff after an import: what the source supplies, and the rest of the tariff in force.
// Assumed prices never replace real ones. Notes in the feed's report what was kept.
// Requires can_keep_fares().
tariff with_kept_fares(supplied_fares, catalog_bundle const& in_force, imported& feed);

// Gives it the passenger types of another one, if that has any.
tariff with_passenger_types_of(tariff, tariff const& other);

// Gives a tariff that replaces the whole one in force the operator's passenger types, unless it has
// its own. Products name them, and they depend on neither prices nor the currency.
tariff with_kept_passenger_types(tariff next, tariff const& in_force);

}  // namespace chepiao
