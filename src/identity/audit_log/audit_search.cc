#include "identity/audit_log/audit_search.h"

#include <limits>
#include <utility>

#include "platform/db/open_database.h"
#include "platform/db/values.h"

namespace chepiao {

std::vector<logbook_entry> search_audit_log(std::filesystem::path const& data_folder,
                                            audit_query const& wanted) {
  auto db = open_reader(data_folder / "logbook.db");
  auto query = db.prepare(
      "SELECT number, at, who, what, peer, status, outcome FROM entries "
      "WHERE number < ?1 AND status <> 0 AND (?2 IS NULL OR (status >= 400) = ?2) "
      "AND (?3 IS NULL OR at >= ?3) AND (?4 IS NULL OR at < ?4) AND instr(what, ?5) > 0 "
      "ORDER BY number DESC");
  fill(query, wanted.before > 0 ? wanted.before : std::numeric_limits<std::int64_t>::max(),
       wanted.is_refused, wanted.from, wanted.until, wanted.path_part);
  auto out = std::vector<logbook_entry>{};
  while (out.size() < wanted.limit && query.step()) {
    auto entry = logbook_entry{};
    read_row(query, entry.number, entry.at, entry.who, entry.what, entry.peer, entry.status,
             entry.outcome);
    if (wanted.accepts(entry)) {
      out.push_back(std::move(entry));
    }
  }
  return out;
}

}  // namespace chepiao
