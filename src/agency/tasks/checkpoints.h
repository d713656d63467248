#pragma once

#include "platform/db/sql.h"

namespace chepiao::bureau {

// Copies SQLite's write-ahead log into bureau.db, between two turns. Left to itself SQLite does
// that within a commit, for which terminals wait. On the one connection that writes: Debian's
// SQLite 3.40.1 can corrupt a log that is copied while another one writes.
class checkpoints {
 public:
  // `pages`: of the log, so many are copied at once. Of those that were written again and again
  // only the last is, so more of them take hardly longer. Both stay where they are.
  checkpoints(sql::connection&, int pages);
  checkpoints(checkpoints const&) = delete;
  checkpoints& operator=(checkpoints const&) = delete;

  bool is_due() const { return pages_ >= due_at_; }
  // Throws sql::error. A full disk is none: it is tried again when the log has grown.
  void make();

 private:
  static int note_pages(void* own, sqlite3*, char const* schema, int count);

  sql::connection& db_;
  int const step_;
  int pages_ = 0;  // in the log
  int due_at_;
};

}  // namespace chepiao::bureau
