#include "back_office/records/voucher_handovers.h"

#include "platform/db/values.h"

namespace chepiao {

bool claim_handover(back_office_db& records, voucher_id voucher, account_id staff, instant now) {
  return records.write([&](sql::connection& db) {
    run_once(db, "INSERT INTO voucher_handovers VALUES (?, ?, ?) ON CONFLICT DO NOTHING", voucher,
             staff, now);
    auto own =
        db.prepare("SELECT 1 FROM voucher_handovers WHERE voucher = ? AND staff = ? AND at > ?");
    return fill(own, voucher, staff, instant{now - kHandOverFor}).step();
  });
}

}  // namespace chepiao
