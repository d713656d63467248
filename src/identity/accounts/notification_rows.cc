#include "identity/accounts/notification_rows.h"

#include <utility>

#include "platform/db/transaction.h"

namespace chepiao {

notification_rows::notification_rows(sql::connection& db)
    : of_account_{db.prepare("SELECT id, account, settings FROM notification_channels"
                             " WHERE account = ? ORDER BY id")},
      find_{db.prepare("SELECT id, account, settings FROM notification_channels WHERE id = ?")},
      insert_{
          db.prepare("INSERT INTO notification_channels (id, account, settings) VALUES (?, ?, ?)")},
      erase_{db.prepare("DELETE FROM notification_channels WHERE id = ?")} {}

std::vector<notification_row> notification_rows::all(sql::statement& query) {
  auto out = std::vector<notification_row>{};
  while (query.step()) {
    auto const settings = query.blob(2);
    out.push_back({.id = static_cast<std::uint64_t>(query.integer(0)),
                   .account = static_cast<account_id>(query.integer(1)),
                   .settings = {settings.begin(), settings.end()}});
  }
  return out;
}

std::vector<notification_row> notification_rows::of(account_id account) {
  auto const reset = reset_after{of_account_};
  return all(of_account_.bind(1, static_cast<std::int64_t>(account)));
}

std::optional<notification_row> notification_rows::find(std::uint64_t id) {
  auto const reset = reset_after{find_};
  auto found = all(find_.bind(1, static_cast<std::int64_t>(id)));
  return found.empty() ? std::nullopt : std::optional{std::move(found.front())};
}

void notification_rows::insert(notification_row const& row) {
  insert_.bind(1, static_cast<std::int64_t>(row.id))
      .bind(2, static_cast<std::int64_t>(row.account))
      .bind_blob(3, row.settings)
      .run();
}

void notification_rows::erase(std::uint64_t id) {
  erase_.bind(1, static_cast<std::int64_t>(id)).run();
}

}  // namespace chepiao
