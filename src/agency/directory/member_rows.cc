#include "agency/directory/member_rows.h"

#include <utility>

#include "platform/base/bytes.h"
#include "platform/db/values.h"

namespace chepiao::offices {

member_book with_member_flags(sql::connection& db, member_book book) {
  auto flags =
      db.prepare("SELECT is_granted, is_managed, locks_account, account FROM member_flags");
  while (flags.step()) {
    if (auto const at = book.members.find(value_at<account_id>(flags, 3));
        at != book.members.end()) {
      read_row(flags, at->second.is_granted, at->second.is_managed, at->second.locks_account);
    }
  }
  auto former = db.prepare("SELECT account, scope FROM former_members");
  while (former.step()) {
    auto where = scope::parse(former.text(1));
    if (!where) {
      throw corrupt_bytes{"agency.db has an invalid scope"};
    }
    book.former.emplace(value_at<account_id>(former, 0), *std::move(where));
  }
  return book;
}

void store_member_flags(sql::connection& db, member const& m) {
  run_once(db, "INSERT OR REPLACE INTO member_flags VALUES (?, ?, ?, ?)", m.account, m.is_granted,
           m.is_managed, m.locks_account);
}

void erase_member_flags(sql::connection& db, account_id account) {
  run_once(db, "DELETE FROM member_flags WHERE account = ?", account);
}

void store_former_member(sql::connection& db, account_id account, scope const& where) {
  run_once(db, "INSERT OR REPLACE INTO former_members VALUES (?, ?)", account, where.text());
}

void erase_former_member(sql::connection& db, account_id account) {
  run_once(db, "DELETE FROM former_members WHERE account = ?", account);
}

}  // namespace chepiao::offices
