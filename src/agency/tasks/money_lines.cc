#include "agency/tasks/money_lines.h"

#include <algorithm>

#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

constexpr auto kEverybody = account_id{0};

// What comes to this fund by the transfer, less what goes.
std::int64_t gain(agency::transfer const& t, agency::fund fund) {
  auto const amount = agency::count(t.amount);
  return (t.to == fund ? amount : 0) - (t.from == fund ? amount : 0);
}

}  // namespace

money_lines::money_lines(sql::connection& db, seconds utc_offset)
    : utc_offset_{utc_offset},
      find_{db.prepare("SELECT cash, held FROM balances WHERE user = ?")},
      set_{db.prepare("INSERT INTO balances (user, cash, held) VALUES (?1, ?2, ?3) "
                      "ON CONFLICT (user) DO UPDATE SET cash = ?2, held = ?3")},
      credit_{db.prepare("INSERT INTO balances (user, credit) VALUES (?1, ?2) "
                         "ON CONFLICT (user) DO UPDATE SET credit = ?2")},
      entry_{db.prepare("INSERT INTO entries SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, type, "
                        "nullif(terminal, 0) FROM (SELECT 1) LEFT JOIN tasks ON tasks.id = ?7")},
      day_{db.prepare("INSERT INTO days VALUES (?1, ?2, ?3, ?4, ?5) ON CONFLICT (user, day) "
                      "DO UPDATE SET credits = days.credits + ?4, debits = days.debits + ?5")},
      funds_{db.prepare("INSERT INTO funds_changes VALUES (?, ?, ?, ?, ?, ?, ?, ?)")} {}

money_lines::balance money_lines::balance_of(account_id user) {
  auto const cleared = reset_after{find_};
  auto out = balance{};
  if (fill(find_, user).step()) {
    read_row(find_, out.cash, out.held);
  }
  return out;
}

agency::fine_units money_lines::cash_of(account_id user) {
  return balance_of(user).cash;
}

void money_lines::change(moment const& when, account_id user, agency::transfer const& t) {
  auto const before = balance_of(user);
  auto const cash = gain(t, agency::fund::cash);
  auto const held = gain(t, agency::fund::held);
  fill(set_, user, before.cash + agency::fine_units{cash}, before.held + agency::fine_units{held})
      .run();
  if (auto const gained = cash + held; gained != 0) {
    auto const day = std::chrono::floor<std::chrono::days>(when.at() + utc_offset_);
    fill(day_, user, day.time_since_epoch().count(), before.cash + before.held,
         std::max(gained, std::int64_t{0}), std::max(-gained, std::int64_t{0}))
        .run();
  }
}

void money_lines::enter(moment& when,
                        std::vector<agency::transfer> const& all,
                        account_id user,
                        std::optional<agency::task_id> task) {
  for (auto const& one : all) {
    fill(entry_, when.next_number(), when.at(), user, one.from, one.to, one.amount, task).run();
    change(when, user, one);
    change(when, kEverybody, one);
  }
}

void money_lines::enter(moment& when, agency::funds_changed const& e) {
  fill(funds_, when.next_number(), when.at(), e.what.user, e.what.why, e.what.amount, e.what.staff,
       e.what.task, e.what.request)
      .run();
}

void money_lines::enter(agency::credit_set const& e) {
  fill(credit_, e.what.user, e.what.limit).run();
}

}  // namespace chepiao::bureau
