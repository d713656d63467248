#include "agency/tasks/low_marks.h"

#include <string>

#include "agency/tasks/inbox.h"
#include "platform/db/values.h"

namespace chepiao::bureau {

void keep_low_marks(sql::connection& db, std::vector<low_mark> const& all, instant now) {
  auto letters = inbox{db};
  auto known = db.prepare(
      "SELECT amount, coalesce(cash, 0) FROM low_marks LEFT JOIN balances USING (user) "
      "WHERE user = ?");
  auto drop = db.prepare("DELETE FROM low_marks WHERE user = ?");
  auto put = db.prepare("INSERT OR REPLACE INTO low_marks VALUES (?, ?)");
  for (auto const& each : all) {
    auto before = agency::fine_units{};
    auto cash = agency::fine_units{};
    if (fill(known, each.user).step()) {
      read_row(known, before, cash);
    }
    known.reset();
    if (each.amount == before) {
      continue;
    }
    if (each.amount == agency::fine_units{}) {
      fill(drop, each.user).run();
      continue;
    }
    fill(put, each.user, each.amount).run();
    if (before > agency::fine_units{} && before <= cash && cash < each.amount) {
      letters.add(each.user, {.kind = notice_kind::low_balance,
                              .subject = std::to_string(agency::count(cash)),
                              .at = now});
    }
  }
}

}  // namespace chepiao::bureau
