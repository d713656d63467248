#include "agency/tasks/low_marks.h"

#include <map>
#include <string>

#include <fmt/format.h>

#include "agency/tasks/inbox.h"
#include "agency/tasks/where.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

struct stored_mark {
  agency::fine_units amount{};
  agency::fine_units cash{};
};

// One query, because every start brings the marks of all members.
std::map<account_id, stored_mark> stored_marks(sql::connection& db,
                                               std::vector<low_mark> const& wanted) {
  auto only = where{};
  if (wanted.size() == 1) {
    only.add("user = ?", wanted.front().user);
  }
  auto rows = db.prepare(fmt::format(
      "SELECT amount, coalesce(cash, 0), user FROM low_marks LEFT JOIN balances USING (user){}",
      only.text(db)));
  only.bind(rows);
  auto out = std::map<account_id, stored_mark>{};
  while (rows.step()) {
    auto& one = out[value_at<account_id>(rows, 2)];
    read_row(rows, one.amount, one.cash);
  }
  return out;
}

}  // namespace

void keep_low_marks(sql::connection& db, std::vector<low_mark> const& all, instant now) {
  auto letters = inbox{db};
  auto known = stored_marks(db, all);
  auto drop = db.prepare("DELETE FROM low_marks WHERE user = ?");
  auto put = db.prepare("INSERT OR REPLACE INTO low_marks VALUES (?, ?)");
  for (auto const& each : all) {
    auto const [before, cash] = known[each.user];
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
