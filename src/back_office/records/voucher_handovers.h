#pragma once

#include <chrono>

#include "back_office/records/back_office_db.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

// The record of who has handed over a voucher that no employee sold or refunded.

namespace chepiao {

// For so long an employee can see and print the code of a voucher that they hand over.
inline constexpr auto kHandOverFor = std::chrono::minutes{15};

// True for the first employee who asks, until kHandOverFor has passed.
bool claim_handover(back_office_db&, voucher_id, account_id staff, instant now);

}  // namespace chepiao
