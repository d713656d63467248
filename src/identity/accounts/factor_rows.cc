#include "identity/accounts/factor_rows.h"

#include "platform/db/transaction.h"

namespace chepiao {

factor_rows::factor_rows(sql::connection& db)
    : all_{db.prepare("SELECT account FROM factors")},
      find_{db.prepare("SELECT secret, used_step FROM factors WHERE account = ?")},
      put_{db.prepare("INSERT OR REPLACE INTO factors (account, secret, used_step)"
                      " VALUES (?, ?, ?)")},
      erase_{db.prepare("DELETE FROM factors WHERE account = ?")},
      add_code_{db.prepare("INSERT INTO factor_codes (account, code) VALUES (?, ?)")},
      take_code_{db.prepare("DELETE FROM factor_codes WHERE account = ? AND code = ?"
                            " RETURNING account")},
      erase_codes_{db.prepare("DELETE FROM factor_codes WHERE account = ?")} {}

std::set<account_id> factor_rows::all() {
  auto const reset = reset_after{all_};
  auto out = std::set<account_id>{};
  while (all_.step()) {
    out.insert(static_cast<account_id>(all_.integer(0)));
  }
  return out;
}

std::optional<factor_row> factor_rows::find(account_id account) {
  auto const reset = reset_after{find_};
  if (!find_.bind(1, static_cast<std::int64_t>(account)).step()) {
    return std::nullopt;
  }
  auto const secret = find_.blob(0);
  return factor_row{
      .account = account, .secret = {secret.begin(), secret.end()}, .used_step = find_.integer(1)};
}

void factor_rows::put(factor_row const& row) {
  put_.bind(1, static_cast<std::int64_t>(row.account))
      .bind_blob(2, row.secret)
      .bind(3, row.used_step)
      .run();
}

void factor_rows::erase(account_id account) {
  erase_.bind(1, static_cast<std::int64_t>(account)).run();
  erase_codes_.bind(1, static_cast<std::int64_t>(account)).run();
}

void factor_rows::add_code(account_id account, digest256 const& code) {
  add_code_.bind(1, static_cast<std::int64_t>(account)).bind_blob(2, code).run();
}

bool factor_rows::take_code(account_id account, digest256 const& code) {
  auto const reset = reset_after{take_code_};
  // All is deleted with the first step.
  return take_code_.bind(1, static_cast<std::int64_t>(account)).bind_blob(2, code).step();
}

}  // namespace chepiao
