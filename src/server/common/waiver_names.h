#pragma once

#include <array>
#include <string_view>
#include <utility>

#include "platform/base/enum_table.h"
#include "platform/base/result.h"
#include "sales/event/event.h"

// The API's names of the reasons for waiving a fee.

namespace chepiao::api {

inline constexpr auto kWaiverReasons = std::to_array<std::pair<std::string_view, waiver_reason>>({
    {"connection_broken", waiver_reason::connection_broken},
    {"death", waiver_reason::death},
    {"equipment_failure", waiver_reason::equipment_failure},
    {"payment_failure", waiver_reason::payment_failure},
    {"sales_staff_error", waiver_reason::sales_staff_error},
    {"stop_not_served", waiver_reason::stop_not_served},
    {"strike", waiver_reason::strike},
    {"technical_failure", waiver_reason::technical_failure},
    {"ticket_not_used", waiver_reason::ticket_not_used},
    {"inability_to_travel", waiver_reason::inability_to_travel},
    {"disruption", waiver_reason::disruption},
    {"medical_condition", waiver_reason::medical_condition},
    {"delay_compensation", waiver_reason::delay_compensation},
    {"other", waiver_reason::other},
});
static_assert(kWaiverReasons.size() + 1 == kEnumCount<waiver_reason>);  // all but `none`

// Refusal: invalid_field, for the field `reason`.
inline result<waiver_reason> waiver_reason_named(std::string_view wanted) {
  for (auto const& [name, each] : kWaiverReasons) {
    if (name == wanted) return each;
  }
  return refuse(refusal_code::invalid_field, "reason");
}

// Empty for waiver_reason::none.
constexpr std::string_view name_of(waiver_reason reason) {
  for (auto const& [name, each] : kWaiverReasons) {
    if (each == reason) {
      return name;
    }
  }
  return {};
}

}  // namespace chepiao::api
