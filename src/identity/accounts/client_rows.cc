#include "identity/accounts/client_rows.h"

#include <algorithm>

#include "platform/base/bytes.h"
#include "platform/db/transaction.h"

namespace chepiao {

client_rows::client_rows(sql::connection& db)
    : all_{db.prepare("SELECT c.account, a.username, c.title, c.secret, c.created_at FROM clients c"
                      " JOIN accounts a ON a.id = c.account ORDER BY a.username")},
      put_{db.prepare("INSERT OR REPLACE INTO clients (account, title, secret, created_at)"
                      " VALUES (?, ?, ?, ?)")},
      erase_{db.prepare("DELETE FROM clients WHERE account = ?")} {}

std::vector<api_client> client_rows::all() {
  auto const reset = reset_after{all_};
  auto out = std::vector<api_client>{};
  while (all_.step()) {
    auto& each = out.emplace_back(api_client{.account = static_cast<account_id>(all_.integer(0)),
                                             .name = std::string{all_.text(1)},
                                             .title = std::string{all_.text(2)},
                                             .created_at = instant{milliseconds{all_.integer(4)}}});
    auto const secret = all_.blob(3);
    if (secret.size() != each.secret.size()) {
      throw corrupt_bytes{"a client's secret of the wrong size"};
    }
    std::ranges::copy(secret, each.secret.begin());
  }
  return out;
}

void client_rows::put(api_client const& row) {
  put_.bind(1, static_cast<std::int64_t>(row.account))
      .bind(2, row.title)
      .bind_blob(3, row.secret)
      .bind(4, std::int64_t{row.created_at.time_since_epoch().count()})
      .run();
}

void client_rows::erase(account_id account) {
  erase_.bind(1, static_cast<std::int64_t>(account)).run();
}

}  // namespace chepiao
