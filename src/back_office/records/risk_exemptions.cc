#include "back_office/records/risk_exemptions.h"

#include "platform/db/values.h"

namespace chepiao {
namespace {

constexpr auto kRiskExemptionsMax = 10'000;

}  // namespace

void store_risk_exemption(back_office_db& records, risk_exemption exemption, instant now) {
  records.write([&](sql::connection& db) {
    run_once(db, "INSERT OR REPLACE INTO risk_exemptions VALUES (?, ?)", exemption.account,
             exemption.until);
    run_once(db,
             "DELETE FROM risk_exemptions WHERE until <= ? OR account IN "
             "(SELECT account FROM risk_exemptions ORDER BY until DESC LIMIT -1 OFFSET ?)",
             now, kRiskExemptionsMax);
  });
}

std::vector<risk_exemption> risk_exemptions_in_force(back_office_db& records, instant now) {
  return records.read([&](sql::connection& db) {
    auto rows = db.prepare("SELECT account, until FROM risk_exemptions WHERE until > ?");
    auto out = std::vector<risk_exemption>{};
    for (fill(rows, now); rows.step();) {
      auto& each = out.emplace_back();
      read_row(rows, each.account, each.until);
    }
    return out;
  });
}

}  // namespace chepiao
