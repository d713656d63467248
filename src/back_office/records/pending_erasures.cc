#include "back_office/records/pending_erasures.h"

#include <utility>

#include "platform/base/bytes.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

cell erasure_email_cell(account_id account) {
  return {"pending_erasures.email", std::to_underlying(account)};
}

}  // namespace

void pending_erasures::add(pending_erasure const& erasure) {
  auto const email = keys_.seal(erasure.email, erasure_email_cell(erasure.account));
  records_.write([&](sql::connection& db) {
    run_once(db, "INSERT OR REPLACE INTO pending_erasures VALUES (?, ?, ?)", erasure.account,
             erasure.at, email);
  });
}

std::vector<pending_erasure> pending_erasures::oldest(std::size_t limit) const {
  return records_.read([&](sql::connection& db) {
    auto rows = db.prepare("SELECT account, at, email FROM pending_erasures ORDER BY at LIMIT ?");
    auto out = std::vector<pending_erasure>{};
    for (fill(rows, limit); rows.step();) {
      auto& each = out.emplace_back();
      read_row(rows, each.account, each.at);
      try {
        each.email = keys_.open(rows.blob(2), erasure_email_cell(each.account));
      } catch (corrupt_bytes const&) {
        each.email.clear();  // the other stores must still be erased
      }
    }
    return out;
  });
}

// The row is overwritten in the file, but the log keeps the old pages until it is truncated.
void pending_erasures::remove(pending_erasure const& erasure) {
  records_.write([&](sql::connection& db) {
    db.query_text("PRAGMA secure_delete = ON");
    run_once(db, "DELETE FROM pending_erasures WHERE account = ? AND at = ?", erasure.account,
             erasure.at);
  });
  records_.read([](sql::connection& db) { db.query_text("PRAGMA wal_checkpoint(TRUNCATE)"); });
}

}  // namespace chepiao
