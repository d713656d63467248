#pragma once

#include <array>
#include <cstdint>
#include <optional>

#include "sales/command/refusals.h"

// The refusals of an order that no other train can cure, because they are about the passengers.

namespace chepiao {

enum class refusal_scope : std::uint8_t {
  date,  // holds for every train on that day of travel
  job,   // holds for every train on every day
};

struct lasting_refusal {
  refusal_id code;
  refusal_scope scope{};
};

// student_trips_used_up is not among them: an expired hold or a refund gives a trip back.
inline constexpr auto kLastingRefusals = std::to_array<lasting_refusal>({
    {refusal_code::duplicate_passenger, refusal_scope::job},
    {refusal_code::too_many_passengers, refusal_scope::job},
    {refusal_code::child_alone, refusal_scope::job},
    {refusal_code::age_does_not_fit, refusal_scope::date},
});

// Nothing when another train may succeed. That includes children who were refused only because the
// order was for a part of the party: a train with more seats also takes their adult.
constexpr std::optional<refusal_scope> lasting_scope(refusal_id code, bool is_whole_party) {
  for (auto const& each : kLastingRefusals) {
    if (each.code == code && (is_whole_party || code != refusal_code::child_alone)) {
      return each.scope;
    }
  }
  return std::nullopt;
}

}  // namespace chepiao
