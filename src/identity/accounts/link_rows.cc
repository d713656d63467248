#include "identity/accounts/link_rows.h"

#include "platform/db/transaction.h"

namespace chepiao {

link_rows::link_rows(sql::connection& db)
    : find_{db.prepare("SELECT account FROM linked_accounts WHERE who = ?")},
      insert_{db.prepare("INSERT INTO linked_accounts (who, account) VALUES (?, ?)")} {}

std::optional<account_id> link_rows::find(digest256 const& who) {
  auto const reset = reset_after{find_};
  return find_.bind_blob(1, who).step() ? std::optional{static_cast<account_id>(find_.integer(0))}
                                        : std::nullopt;
}

void link_rows::insert(digest256 const& who, account_id account) {
  insert_.bind_blob(1, who).bind(2, static_cast<std::int64_t>(account)).run();
}

}  // namespace chepiao
