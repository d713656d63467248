#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "catalog/fare/tariff.h"

// The passenger types of a tariff: the four built-in ones, and the operator's categories.

namespace chepiao {

// 1 to 32 lower-case letters, digits, hyphens or underscores: the code of a type or a product.
bool is_offer_code(std::string_view);
// A missing name is the other language's, or else made from the code: "senior" gives "Senior".
coded_name with_both_names(coded_name);

// The usual names of a built-in type.
coded_name built_in_name(passenger_type);

// What contradicts in a category.
struct category_problem {
  std::string_view field;  // as passengers.csv calls it
  std::string_view reason_en;
  std::string_view reason_zh;
};
std::optional<category_problem> check_category(passenger_category const&);
inline constexpr auto kPassengerCategoriesMax = std::size_t{32};

// Null for a code that is unknown, and for a built-in type that the operator has not described.
passenger_category const* find_category(tariff const&, std::string_view code);

// Of the types that are not built in.
std::vector<std::string> own_type_codes(tariff const&);

// A tariff without categories offers all four built-in types. Otherwise it offers adults, and the
// types that have a description or a price.
bool is_type_offered(tariff const&, std::string_view code);
// All of those, adult first, with names for the built-in ones.
std::vector<passenger_category> offered_passenger_types(tariff const&);

}  // namespace chepiao
