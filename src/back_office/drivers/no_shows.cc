#include "back_office/drivers/no_shows.h"

#include <vector>

#include <fmt/format.h>

#include "back_office/records/back_office_db.h"
#include "platform/db/values.h"

namespace chepiao {

void set_no_show(back_office_db& records, ticket_id ticket, bool is_no_show) {
  records.write([&](sql::connection& db) {
    run_once(db,
             is_no_show ? "INSERT OR IGNORE INTO no_shows VALUES (?)"
                        : "DELETE FROM no_shows WHERE ticket_id = ?",
             to_text(ticket));
  });
}

std::set<std::string> no_shows_among(back_office_db& records, std::span<ticket_id const> tickets) {
  auto ids = std::vector<std::string>{};
  ids.reserve(tickets.size());
  for (auto const& each : tickets) {
    ids.push_back(fmt::format(R"("{}")", to_text(each)));
  }
  auto const list = fmt::format("[{}]", fmt::join(ids, ","));
  return records.read([&](sql::connection& db) {
    auto rows = db.prepare(
        "SELECT ticket_id FROM no_shows WHERE ticket_id IN (SELECT value FROM json_each(?))");
    auto out = std::set<std::string>{};
    for (fill(rows, list); rows.step();) {
      out.emplace(rows.text(0));
    }
    return out;
  });
}

}  // namespace chepiao
