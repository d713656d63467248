#pragma once

#include "platform/base/refusal.h"

// The error codes of importing bookings, customers, passes and vouchers. All but the first are also
// the codes of a preview's problems.
namespace chepiao::refusal_code {

inline constexpr auto kImports = std::to_array<refusal_row>({
    {"import_running", 409, "另一项导入正在进行，请等待其完成",
     "Another import is running. Wait until it has finished"},
    {"file_unreadable", 422, "无法读取此文件。请另存为 CSV 或 Excel 工作簿后重试",
     "The file cannot be read. Save it as CSV or .xlsx and try again"},
    {"column_missing", 422, "缺少必需的列。请对照模板检查表头",
     "A required column is missing. Compare the headings with the template"},
    {"too_many_rows", 422, "文件的行数过多，请拆分为多个文件",
     "The file has too many rows. Split it into several files"},
    {"no_rows", 422, "文件中没有数据行", "The file has no rows"},
    {"row_malformed", 422, "此行的字段过多、引号未闭合或含有公式错误",
     "The row has too many fields, an open quote or a formula with an error"},
    {"value_missing", 422, "此项不能为空", "This value is required"},
    {"value_invalid", 422, "此值无效或过长", "This value is not valid, or is too long"},
    {"date_invalid", 422, "日期无效，或无法区分日和月。请写作 2027-03-31",
     "This is not a date, or its day and month could be swapped. Write it as 2027-03-31"},
    {"amount_invalid", 422, "金额无效。请使用运营方的货币，写作 1250.00",
     "This is not a clear amount in the operator's currency. Write it as 1250.00"},
    {"row_repeated", 422, "前面已有一行使用了此值", "An earlier row has the same value"},
    {"total_row", 422, "此行像是合计行，请删除", "This looks like a row of totals. Remove it"},
    {"station_not_found", 422, "没有使用此名称或代码的车站", "No station has this name or code"},
    {"departure_not_found", 422, "当天没有与班次号和时间相符的班次往来于这两站",
     "No departure with this service and time runs between these stations on that day"},
    {"departure_ambiguous", 422, "有多个班次相符，请填写班次号或时间",
     "Several departures fit. Give the service or the time"},
    {"seat_ambiguous", 422, "有多个座位或席别相符，请填写车号或席别",
     "Several seats or classes fit. Give the coach or the class"},
    {"seat_named_twice", 409, "前面已有一行占用了此区间的这个座位",
     "An earlier row has this seat on the same part of the route"},
    {"booking_rows_differ", 422, "同一预订各程的旅客必须相同，且各程时间不得重叠",
     "All legs of a booking must have the same passengers, and must not overlap in time"},
    {"pass_over", 422, "此通票已过期或已无剩余次数，请删除此行",
     "The pass has expired or has no rides left. Remove the row"},
});

inline constexpr auto import_running = refusal_id{kImports, "import_running"};
inline constexpr auto file_unreadable = refusal_id{kImports, "file_unreadable"};
inline constexpr auto column_missing = refusal_id{kImports, "column_missing"};
inline constexpr auto too_many_rows = refusal_id{kImports, "too_many_rows"};
inline constexpr auto no_rows = refusal_id{kImports, "no_rows"};
inline constexpr auto row_malformed = refusal_id{kImports, "row_malformed"};
inline constexpr auto value_missing = refusal_id{kImports, "value_missing"};
inline constexpr auto value_invalid = refusal_id{kImports, "value_invalid"};
inline constexpr auto date_invalid = refusal_id{kImports, "date_invalid"};
inline constexpr auto amount_invalid = refusal_id{kImports, "amount_invalid"};
inline constexpr auto row_repeated = refusal_id{kImports, "row_repeated"};
inline constexpr auto total_row = refusal_id{kImports, "total_row"};
inline constexpr auto station_not_found = refusal_id{kImports, "station_not_found"};
inline constexpr auto departure_not_found = refusal_id{kImports, "departure_not_found"};
inline constexpr auto departure_ambiguous = refusal_id{kImports, "departure_ambiguous"};
inline constexpr auto seat_ambiguous = refusal_id{kImports, "seat_ambiguous"};
inline constexpr auto seat_named_twice = refusal_id{kImports, "seat_named_twice"};
inline constexpr auto booking_rows_differ = refusal_id{kImports, "booking_rows_differ"};
inline constexpr auto pass_over = refusal_id{kImports, "pass_over"};

}  // namespace chepiao::refusal_code
