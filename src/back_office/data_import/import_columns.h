#pragma once

#include <array>
#include <span>
#include <string_view>
#include <vector>

#include "identity/accounts/imported_records.h"

// The tables that can be imported (docs/console/moving-in.md).

namespace chepiao::data_import {

// By import_kind, as the API names them.
inline constexpr auto kKindNames =
    std::to_array<std::string_view>({"bookings", "passes", "customers", "vouchers"});

struct column {
  std::string_view name;
  // Other headings, separated by '|'. Of several that a file has, the earliest here is read.
  std::string_view aliases;
  bool is_required = false;
};

// Its name, and then its aliases.
std::vector<std::string_view> headings_of(column const&);

// In the order of the template.
std::span<column const> columns_of(import_kind);

}  // namespace chepiao::data_import
