#pragma once

#include "platform/base/refusal.h"

// The error codes of fares and after-sale rules.
namespace chepiao::refusal_code {

inline constexpr auto kFare = std::to_array<refusal_row>({
    {"no_fare", 409, "该区间没有票价，暂不发售", "No fare is available for this journey"},
    {"not_refundable", 409, "车票当前不能退票", "These tickets are not currently refundable"},
    {"not_changeable", 409, "该车票不能改签", "This ticket cannot be changed"},
    {"already_changed", 409, "该车票已改签，不能再次改签",
     "This ticket has already been changed and cannot be changed again"},
    {"change_too_late", 409, "已超过改签时限", "The deadline for changing this ticket has passed"},
    {"destination_change_too_late", 409, "已超过变更到站时限",
     "The deadline for changing the destination has passed"},
    {"station_change_not_allowed", 409, "该车票不能变更乘车站或到站",
     "The stations on this ticket cannot be changed"},
    {"too_many_lap_children", 422,
     "每名成人只能携带一名免费儿童，请将儿童车票与成人车票一并退票或改签",
     "Each adult can take only one child without a seat. Refund or change the child's ticket too"},
});

inline constexpr auto no_fare = refusal_id{kFare, "no_fare"};
inline constexpr auto not_refundable = refusal_id{kFare, "not_refundable"};
inline constexpr auto not_changeable = refusal_id{kFare, "not_changeable"};
inline constexpr auto already_changed = refusal_id{kFare, "already_changed"};
inline constexpr auto change_too_late = refusal_id{kFare, "change_too_late"};
inline constexpr auto destination_change_too_late =
    refusal_id{kFare, "destination_change_too_late"};
inline constexpr auto station_change_not_allowed = refusal_id{kFare, "station_change_not_allowed"};
inline constexpr auto too_many_lap_children = refusal_id{kFare, "too_many_lap_children"};

}  // namespace chepiao::refusal_code
