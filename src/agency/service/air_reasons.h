#pragma once

#include "identity/accounts/field_reasons.h"

// Reasons for refusing a parameter of a task. Each is sent as `invalid_field` with its own
// text.

namespace chepiao::field_reason {

inline constexpr auto airport_shape = invalid(
    "应为机场或城市的三字代码，如 PEK", "Use a three-letter airport or city code, such as PEK");
inline constexpr auto same_airport =
    invalid("到达地不能与出发地相同", "The destination must differ from the origin");
inline constexpr auto date_shape =
    invalid("应为有效的日期，如 2026-11-25", "Use a valid date, such as 2026-11-25");
inline constexpr auto travel_date_past =
    invalid("出发日期已过，请核对年份和日期", "This date has passed. Check the year and the day");
inline constexpr auto flight_too_far =
    invalid("只能查询或预订一年以内的航班", "A flight must be less than a year ahead");
inline constexpr auto segment_order =
    invalid("日期不能早于上一程", "The date cannot be before that of the previous segment");
inline constexpr auto train_of_other_type =
    invalid("该车次不属于所选的车次类型", "This train is not of the chosen types");
inline constexpr auto offer_code_shape =
    invalid("代码应为 1 至 32 位字母、数字、- 或 _", "A code has 1 to 32 letters, digits, - or _");
inline constexpr auto segment_number =
    invalid("应为行程的序号，1 至 16", "Use the number of a segment, from 1 to 16");
inline constexpr auto infant_alone =
    invalid("不占座的婴儿须与其他旅客同行", "An infant on a lap needs another passenger");
inline constexpr auto not_born_yet =
    invalid("出生日期不能晚于今天", "A date of birth cannot be in the future");
inline constexpr auto airline_shape =
    invalid("应为航空公司的两字代码，如 CA", "Use a two-character airline code, such as CA");
inline constexpr auto airline_differs =
    invalid("航空公司与航班号不符", "The airline does not match the flight number");
inline constexpr auto flight_shape =
    invalid("应为带航空公司代码的航班号，如 CA1501",
            "Use a flight number with its airline code, such as CA1501");
inline constexpr auto beside_segments = invalid("已有 segments，请把此项写在各航段中",
                                                "With segments, give this field in each segment");
inline constexpr auto air_pnr_shape =
    invalid("PNR 编码应为 5 或 6 位字母或数字", "A PNR has 5 or 6 letters or digits");
inline constexpr auto air_passenger_type =
    invalid("旅客类型应为 ADT、CHD 或 INF", "The passenger type must be ADT, CHD or INF");
inline constexpr auto ticket_number_shape =
    invalid("票号应为 13 位数字，如 999-1234567890",
            "A ticket number has 13 digits, such as 999-1234567890");
inline constexpr auto extra_shape = invalid("应为 JSON 对象，最多 5 层、32 KiB",
                                            "Use a JSON object of at most 5 levels and 32 KiB");
inline constexpr auto kind_unclear =
    invalid("您既有铁路也有航空 Office，请指明 rail 或 air",
            "You have both rail and air offices. Specify rail or air for this task");

}  // namespace chepiao::field_reason
