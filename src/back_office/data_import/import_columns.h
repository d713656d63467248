#pragma once

#include <array>
#include <span>
#include <string_view>

#include "identity/accounts/imported_records.h"

// The tables that can be imported (docs/console/moving-in.md).

namespace chepiao::data_import {

// By import_kind, as the API names them.
inline constexpr auto kKindNames =
    std::to_array<std::string_view>({"bookings", "passes", "customers", "vouchers"});

struct column {
  std::string_view name;
  bool is_required = false;
};

// In the order of the template.
std::span<column const> columns_of(import_kind);

}  // namespace chepiao::data_import
