#pragma once

#include "platform/base/refusal.h"

// The error codes of seat allocation.
namespace chepiao::refusal_code {

inline constexpr auto kInventory = std::to_array<refusal_row>({
    {"sold_out", 409, "余票不足",
     "There are not enough seats left. Try another class or departure"},
    {"wish_not_met", 409, "无法满足选座要求",
     "No available seats match your preferences. Change them and try again"},
    {"not_admitted", 409, "余票已预留给其他区间或渠道，暂不发售",
     "The remaining seats are reserved for other journeys or sales channels. Try another "
     "departure, or check again later"},
});

inline constexpr auto sold_out = refusal_id{kInventory, "sold_out"};
inline constexpr auto wish_not_met = refusal_id{kInventory, "wish_not_met"};
inline constexpr auto not_admitted = refusal_id{kInventory, "not_admitted"};

}  // namespace chepiao::refusal_code
