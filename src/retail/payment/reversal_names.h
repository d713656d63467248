#pragma once

#include <array>
#include <string_view>
#include <utility>

#include "platform/base/enum_table.h"
#include "sales/event/reversal.h"

// The names of the kinds and states of reversals, in the API and in reports.

namespace chepiao::payment {

constexpr std::string_view reversal_name(reversal_kind kind) {
  constexpr auto kKinds =
      std::to_array<std::string_view>({"failed_refund", "external_refund", "dispute"});
  return enum_entry(kKinds, kind);
}

constexpr std::string_view reversal_name(reversal_state state) {
  constexpr auto kStates =
      std::to_array<std::string_view>({"inquiry", "open", "completed", "cancelled"});
  return enum_entry(kStates, state);
}

}  // namespace chepiao::payment
