#pragma once

#include <vector>

#include "back_office/records/back_office_db.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

// The accounts whose risk flag staff has cleared, in back_office.db. Both functions block and throw
// sql::error.

namespace chepiao {

struct risk_exemption {
  account_id account{};
  instant until{};
};

// Replaces the account's earlier one. The 10,000 that end last are kept.
void store_risk_exemption(back_office_db&, risk_exemption, instant now);
std::vector<risk_exemption> risk_exemptions_in_force(back_office_db&, instant now);

}  // namespace chepiao
