#pragma once

#include "platform/base/refusal.h"

// The error codes of boarding passes, and of a buyer's changes to the passengers of a booking.
namespace chepiao::refusal_code {

inline constexpr auto kParties = std::to_array<refusal_row>({
    {"name_change_closed", 409, "该乘客的姓名已不能自行修改，请联系客服",
     "This passenger's name cannot be changed here. Please contact customer service"},
    {"ask_seller", 409, "该订单由代理售出，请联系售票方办理",
     "An agency sold this booking. Please ask them to do this"},
    {"choose_passengers", 422, "这是多位乘客共用的乘车凭证，请指明乘车的乘客",
     "This is the boarding pass of a party. Name the passenger who boards"},
});

inline constexpr auto name_change_closed = refusal_id{kParties, "name_change_closed"};
inline constexpr auto ask_seller = refusal_id{kParties, "ask_seller"};
inline constexpr auto choose_passengers = refusal_id{kParties, "choose_passengers"};

}  // namespace chepiao::refusal_code
