#pragma once

#include <array>

#include "platform/base/refusal.h"

// The error codes of the books.

namespace chepiao::refusal_code {

inline constexpr auto kAccounting = std::to_array<refusal_row>({
    {"invalid_month", 422, "月份应写作 2027-01 的形式，且不能晚于本月",
     "Write the month as in 2027-01. It cannot be later than this month"},
    {"month_still_running", 409, "本月尚未结束，请在下月再结账",
     "This month is not over. Close it once the next one has begun"},
    {"invalid_account_number", 422,
     "科目代码或税码最多 32 个字符，只能包含字母、数字、空格和 . - _ : /，且以字母或数字开头",
     "An account number or tax code has at most 32 letters, digits, spaces and . - _ : /, and "
     "begins "
     "with a letter or digit"},
    {"month_export_too_large", 409, "本月的导出文件超过 1 GB，无法作为一个文件下载",
     "This month's export is larger than 1 GB, and cannot be downloaded as one file"},
});

inline constexpr auto invalid_month = refusal_id{kAccounting, "invalid_month"};
inline constexpr auto month_still_running = refusal_id{kAccounting, "month_still_running"};
inline constexpr auto invalid_account_number = refusal_id{kAccounting, "invalid_account_number"};
inline constexpr auto month_export_too_large = refusal_id{kAccounting, "month_export_too_large"};

}  // namespace chepiao::refusal_code
