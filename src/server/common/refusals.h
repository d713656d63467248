#pragma once

#include "platform/base/refusal.h"

// The error codes of the HTTP handlers.
namespace chepiao::refusal_code {

inline constexpr auto kApi = std::to_array<refusal_row>({
    {"unknown_station", 404, "没有这个车站", "We cannot find this station. Check the spelling"},
    {"ambiguous_station", 404, "有多个车站或城市符合这个名称，请从中选择一个",
     "Several stations or cities match this name. Choose one"},
    {"ambiguous_reference", 409, "有多个订单使用这个订单号，请搜索后选择其中一个",
     "Several bookings have this reference. Search for it, and choose one"},
    {"quote_invalid", 422, "报价无效，请重新确认",
     "This quote does not match the request. Check the price and confirm again"},
    {"ticket_invalid", 422, "车票条码无效", "This barcode is not a valid ticket"},
    {"other_departure", 409, "这不是本班次的车票", "This ticket is for a different departure"},
    {"pass_not_reserved", 409, "该通票未预订本班次的座位",
     "This pass has no seat reserved on this departure"},
    {"conflicting_headers", 400, "该请求头只能有一个值，但请求中出现了不同的值",
     "This header was sent with conflicting values. Send it once"},
    {"already_exists", 412, "已存在同名的记录。请换一个，或修改原有记录",
     "This already exists. Choose another name, or edit the existing one"},
});

inline constexpr auto unknown_station = refusal_id{kApi, "unknown_station"};
inline constexpr auto ambiguous_station = refusal_id{kApi, "ambiguous_station"};
inline constexpr auto ambiguous_reference = refusal_id{kApi, "ambiguous_reference"};
inline constexpr auto quote_invalid = refusal_id{kApi, "quote_invalid"};
inline constexpr auto ticket_invalid = refusal_id{kApi, "ticket_invalid"};
inline constexpr auto other_departure = refusal_id{kApi, "other_departure"};
inline constexpr auto pass_not_reserved = refusal_id{kApi, "pass_not_reserved"};
inline constexpr auto conflicting_headers = refusal_id{kApi, "conflicting_headers"};
inline constexpr auto already_exists = refusal_id{kApi, "already_exists"};

}  // namespace chepiao::refusal_code
