#include "agency/tasks/checkpoints.h"

#include <sqlite3.h>

namespace chepiao::bureau {

checkpoints::checkpoints(sql::connection& db, int pages)
    : db_{db}, step_{pages}, due_at_{pages} {
  if (db_.speaks() == sql::dialect::sqlite) {  // on PostgreSQL none is ever due
    sqlite3_wal_hook(db_.raw(), note_pages, this);  // in place of SQLite's own
  }
}

int checkpoints::note_pages(void* own, sqlite3* /*db*/, char const* /*schema*/, int count) {
  auto& self = *static_cast<checkpoints*>(own);
  if (count < self.pages_) {  // all of it was copied, and it began anew
    self.due_at_ = self.step_;
  }
  self.pages_ = count;
  return SQLITE_OK;
}

void checkpoints::make() {
  auto const code =
      sqlite3_wal_checkpoint_v2(db_.raw(), "main", SQLITE_CHECKPOINT_PASSIVE, nullptr, nullptr);
  auto const is_put_off = (code & 0xFF) == SQLITE_BUSY || (code & 0xFF) == SQLITE_FULL;
  if (code != SQLITE_OK && !is_put_off) {
    throw sql::error{code, "the log of bureau.db cannot be copied"};
  }
  due_at_ = pages_ + step_;  // as long as somebody reads what is in the log, it goes on growing
}

}  // namespace chepiao::bureau
