#include "identity/accounts/last_sign_in.h"

#include <utility>

#include "platform/db/values.h"

namespace chepiao {
namespace {

cell sign_in_address_cell(account_id account) {
  return {"last_sign_ins.address", std::to_underlying(account)};
}

}  // namespace

void record_sign_in(sql::connection& db,
                    cipher const& seals,
                    account_id account,
                    std::string_view address,
                    instant now) {
  run_once(db,
           "UPDATE last_sign_ins SET address = x'' WHERE account IN (SELECT account FROM"
           " last_sign_ins WHERE length(address) > 0 AND at <= ? LIMIT 8)",
           instant{now - kSignInAddressRetention});
  run_once(db, "INSERT OR REPLACE INTO last_sign_ins SELECT id, ?, ? FROM accounts WHERE id = ?",
           now, seals.seal(address, sign_in_address_cell(account)), account);
}

std::optional<last_sign_in> read_last_sign_in(sql::connection& db,
                                              cipher const& seals,
                                              account_id account,
                                              instant now) {
  auto row = db.prepare("SELECT at, address FROM last_sign_ins WHERE account = ?");
  if (!fill(row, account).step()) {
    return std::nullopt;
  }
  auto out = last_sign_in{.at = value_at<instant>(row, 0), .address = {}};
  if (!row.blob(1).empty() && now < out.at + kSignInAddressRetention) {
    out.address = seals.open(row.blob(1), sign_in_address_cell(account));
  }
  return out;
}

}  // namespace chepiao
