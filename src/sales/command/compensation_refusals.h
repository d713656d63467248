#pragma once

#include "platform/base/refusal.h"

// The error codes of compensation for delays.
namespace chepiao::refusal_code {

inline constexpr auto kCompensation = std::to_array<refusal_row>({
    {"ticket_compensated", 409, "此车票已获得晚点补偿，不能再退票或改签",
     "This ticket has been compensated for a delay, so it can no longer be refunded or changed"},
    {"already_compensated", 409, "此行程的晚点补偿已经发放",
     "The compensation for this journey has already been paid"},
    {"no_late_journey", 409, "此预订没有晚点到达的行程。已退票或尚未到达的行程不能申请补偿",
     "This booking has no journey that arrived late. Refunded and unfinished journeys get no "
     "compensation"},
    {"compensation_not_offered", 409, "此行程不适用晚点补偿",
     "No compensation scheme applies to this journey"},
    {"delay_too_short", 409, "晚点时间未达到补偿标准", "The delay is too short for compensation"},
    {"delay_announced", 409, "购票前已公布的晚点不予补偿",
     "A delay that was announced before the purchase is not compensated"},
    {"delay_excused", 409, "因此原因造成的晚点不予补偿",
     "A delay with this cause is not compensated"},
    {"compensation_too_small", 409, "补偿金额低于最低发放金额",
     "The compensation is below the smallest amount that is paid"},
    {"claim_too_late", 409, "已超过申请补偿的期限", "The time to claim compensation has passed"},
    {"did_not_travel", 409, "司机已记录该旅客未乘车",
     "The driver has recorded that this passenger did not travel"},
});

inline constexpr auto ticket_compensated = refusal_id{kCompensation, "ticket_compensated"};
inline constexpr auto already_compensated = refusal_id{kCompensation, "already_compensated"};
inline constexpr auto no_late_journey = refusal_id{kCompensation, "no_late_journey"};
inline constexpr auto compensation_not_offered =
    refusal_id{kCompensation, "compensation_not_offered"};
inline constexpr auto delay_too_short = refusal_id{kCompensation, "delay_too_short"};
inline constexpr auto delay_announced = refusal_id{kCompensation, "delay_announced"};
inline constexpr auto delay_excused = refusal_id{kCompensation, "delay_excused"};
inline constexpr auto compensation_too_small = refusal_id{kCompensation, "compensation_too_small"};
inline constexpr auto claim_too_late = refusal_id{kCompensation, "claim_too_late"};
inline constexpr auto did_not_travel = refusal_id{kCompensation, "did_not_travel"};

}  // namespace chepiao::refusal_code
