#include "agency/tasks/inbox.h"

#include "platform/db/values.h"

namespace chepiao::bureau {

inbox::inbox(sqlite::connection& db)
    : replace_{db.prepare(
          "DELETE FROM notices WHERE user = ? AND is_read = 0 AND kind = ? AND task = ? "
          "AND terminal = ? AND (subject = ? OR kind = 3)")},  // the amount left may differ
      add_{db.prepare("INSERT INTO notices (user, kind, task, terminal, subject, at) VALUES (?, ?, "
                      "?, ?, ?, ?)")},
      trim_{db.prepare(
          "DELETE FROM notices WHERE user = ?1 AND id <= "
          "(SELECT id FROM notices WHERE user = ?1 ORDER BY id DESC LIMIT 1 OFFSET ?2)")} {
  static_assert(static_cast<int>(notice_kind::low_balance) == 3);
}

void inbox::add(account_id user, notice const& what) {
  fill(replace_, user, what.kind, what.task, what.terminal, what.subject).run();
  fill(add_, user, what.kind, what.task, what.terminal, what.subject, what.at).run();
  fill(trim_, user, kNoticesKept).run();
}

}  // namespace chepiao::bureau
