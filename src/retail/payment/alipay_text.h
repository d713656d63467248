#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "retail/payment/provider.h"

// Alipay's formats. Private to this room.

namespace chepiao::payment {

// What a signature covers: all fields but `sign`, sorted, as "a=1&b=2". Of a notice `sign_type` is
// left out, too. (https://opendocs.alipay.com/common/02kf5q, .../02mse7)
std::string alipay_signed_text(std::map<std::string, std::string> const&);

// The text of the object named so, as it stands in the answer, braces included: that is what the
// signature beside it covers. Empty: there is none.
std::string_view alipay_signed_part(std::string_view answer, std::string_view name);

// The bill "trade" of a day: a ZIP of CSV files in GBK. Nothing: it is no such bill.
std::optional<std::vector<bill_line>> alipay_bill(std::string_view zip);
// Of one of the CSV files.
std::optional<std::vector<bill_line>> alipay_bill_lines(std::string_view csv);

}  // namespace chepiao::payment
