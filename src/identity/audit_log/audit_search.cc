#include "identity/audit_log/audit_search.h"

#include <limits>
#include <utility>

#include <fmt/format.h>

#include "platform/db/open_database.h"
#include "platform/db/values.h"

namespace chepiao {

audit_page search_audit_log(std::filesystem::path const& data_folder, audit_query const& wanted) {
  constexpr auto kMatchColumn = 8;
  constexpr auto kBatchRows = std::size_t{1000};  // PostgreSQL sends a whole result at once
  auto db = open_reader(data_folder / "logbook.db");
  // The conditions without an index are a column, so that the rows that fail them can be counted.
  auto query = db.prepare(fmt::format(
      "SELECT number, at, who, what, peer, asked, status, outcome, "
      "status <> 0 AND (?1 IS NULL OR (status >= 400) = (?1 <> 0)) "
      "AND (?2 IS NULL OR at >= ?2) AND (?3 IS NULL OR at < ?3) AND instr(what, ?4) > 0 "
      "FROM entries WHERE number < ?5 AND {} ORDER BY number DESC LIMIT {}",
      wanted.who ? "who = ?6" : "?6 IS NULL", kBatchRows));
  auto out = audit_page{};
  auto last_examined = std::uint64_t{0};
  auto const first = wanted.before > 0 ? wanted.before : std::numeric_limits<std::int64_t>::max();
  auto const step = [&](std::size_t examined) {
    if (examined % kBatchRows == 0) {
      query.reset();
      fill(query, wanted.is_refused, wanted.from, wanted.until, wanted.path_part,
           examined == 0 ? first : last_examined, wanted.who);
    }
    return query.step();
  };
  for (auto examined = std::size_t{0}; step(examined); ++examined) {
    if (out.entries.size() == wanted.limit || examined == wanted.examined_max) {
      out.next = last_examined;
      break;
    }
    last_examined = value_at<std::uint64_t>(query, 0);
    if (!value_at<bool>(query, kMatchColumn)) {
      continue;
    }
    auto entry = logbook_entry{};
    read_row(query, entry.number, entry.at, entry.who, entry.what, entry.peer, entry.asked,
             entry.status, entry.outcome);
    if (wanted.accepts(entry)) {
      out.entries.push_back(std::move(entry));
    }
  }
  return out;
}

}  // namespace chepiao
