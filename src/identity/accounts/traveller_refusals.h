#pragma once

#include <array>

#include "platform/base/refusal.h"

// The error codes of an account's saved travellers.
namespace chepiao::refusal_code {

inline constexpr auto kSavedTraveller = std::to_array<refusal_row>({
    {"traveller_exists", 409, "已有常用乘车人使用此证件号",
     "A saved passenger already has this document number"},
});

inline constexpr auto traveller_exists = refusal_id{kSavedTraveller, "traveller_exists"};

}  // namespace chepiao::refusal_code
