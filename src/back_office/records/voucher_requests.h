#pragma once

#include <cstdint>

#include "back_office/records/back_office_db.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"

// The idempotency keys of goodwill vouchers. The engine keeps only the keys of commands on orders.

namespace chepiao {

// Binds the hash of a key to an amount for 30 days. False if it is bound to another amount.
bool claim_voucher_request(back_office_db&, std::uint64_t request, minor_units amount, instant now);

}  // namespace chepiao
