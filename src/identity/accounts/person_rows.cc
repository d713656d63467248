#include "identity/accounts/person_rows.h"

#include "identity/accounts/pending_travellers.h"
#include "platform/db/transaction.h"

namespace chepiao {
namespace {

std::int64_t number(account_id account) {
  return static_cast<std::int64_t>(account);
}

template <typename Id>
std::vector<Id> ids(sql::statement& query) {
  auto out = std::vector<Id>{};
  while (query.step()) {
    out.push_back(static_cast<Id>(query.integer(0)));
  }
  return out;
}

}  // namespace

person_rows::person_rows(sql::connection& db)
    : facts_{db.prepare("SELECT username, email, created_at FROM accounts WHERE id = ?")},
      travellers_{db.prepare("SELECT passenger FROM (SELECT passenger, created_at FROM travellers"
                             " WHERE account = ?1 UNION ALL SELECT passenger, created_at FROM " +
                             pending_travellers_with("account") +
                             ") AS known GROUP BY passenger ORDER BY min(created_at), passenger")},
      phone_{db.prepare("SELECT number FROM phones WHERE account = ?")},
      set_phone_{
          db.prepare("INSERT OR REPLACE INTO phones (account, number, hash, verified_at)"
                     " VALUES (?, ?, ?, NULL)")},
      erase_phone_{db.prepare("DELETE FROM phones WHERE account = ?")},
      erase_travellers_{db.prepare("DELETE FROM travellers WHERE account = ?")},
      erase_factor_{db.prepare("DELETE FROM factors WHERE account = ?")},
      erase_codes_{db.prepare("DELETE FROM factor_codes WHERE account = ?")},
      erase_proofs_{db.prepare("DELETE FROM proofs WHERE account = ?")},
      erase_link_{db.prepare("DELETE FROM linked_accounts WHERE account = ?")},
      erase_notifications_{db.prepare("DELETE FROM notification_channels WHERE account = ?")},
      erase_account_{db.prepare("DELETE FROM accounts WHERE id = ?")} {}

std::optional<account_facts> person_rows::facts_of(account_id account) {
  auto const reset = reset_after{facts_};
  if (!facts_.bind(1, number(account)).step()) {
    return std::nullopt;
  }
  auto const email = facts_.blob(1);
  return account_facts{.username = std::string{facts_.text(0)},
                       .email = {email.begin(), email.end()},
                       .created_at = instant{milliseconds{facts_.integer(2)}}};
}

std::vector<passenger_id> person_rows::travellers_of(account_id account) {
  auto const reset = reset_after{travellers_};
  return ids<passenger_id>(travellers_.bind(1, number(account)));
}

std::optional<std::vector<std::byte>> person_rows::phone_of(account_id account) {
  auto const reset = reset_after{phone_};
  if (!phone_.bind(1, number(account)).step()) {
    return std::nullopt;
  }
  auto const sealed = phone_.blob(0);
  return std::vector<std::byte>{sealed.begin(), sealed.end()};
}

void person_rows::set_phone(account_id account, stored_phone const& phone) {
  set_phone_.bind(1, number(account)).bind_blob(2, phone.number).bind(3, phone.hash).run();
}

void person_rows::erase_phone(account_id account) {
  erase_phone_.bind(1, number(account)).run();
}

void person_rows::erase(account_id account) {
  for (auto* each : {&erase_phone_, &erase_travellers_, &erase_factor_, &erase_codes_,
                     &erase_proofs_, &erase_link_, &erase_notifications_, &erase_account_}) {
    each->bind(1, number(account)).run();
  }
}

}  // namespace chepiao
