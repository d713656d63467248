#include "platform/cluster/table_locks.h"

#include <fmt/format.h>

#include "platform/db/values.h"

namespace chepiao::cluster {
namespace {

// The modes that conflict with a write. A lock that is still awaited blocks later writes too.
// Our own sessions lock a table only for a moment, to rewrite or migrate it.
constexpr auto kSelectTableLocks = R"(
SELECT pid, min(nspname || '.' || relname), count(DISTINCT relation)
FROM pg_locks JOIN pg_class ON pg_class.oid = relation
              JOIN pg_namespace ON pg_namespace.oid = relnamespace
WHERE database = (SELECT oid FROM pg_database WHERE datname = current_database())
  AND relkind = 'r' AND starts_with(nspname || '_', ?1)
  AND mode IN ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock')
  AND pid NOT IN (SELECT pid FROM pg_stat_activity
                  WHERE application_name = current_setting('application_name'))
GROUP BY pid ORDER BY pid LIMIT 10)";

}  // namespace

std::vector<std::string> describe_table_locks(sql::connection& db,
                                              postgres::database const& where) {
  auto out = std::vector<std::string>{};
  auto query = db.prepare(kSelectTableLocks);
  for (fill(query, where.prefix + "_"); query.step();) {
    auto const others = query.integer(2) - 1;
    out.push_back(fmt::format(
        "table_locked: database session {0} locks {1}{2}. Wait for it, or end it with "
        "`SELECT pg_terminate_backend({0})` (数据库会话 {0} 锁定了数据表，请等待或终止该会话)",
        query.integer(0), query.text(1), others > 0 ? fmt::format(" and {} more", others) : ""));
  }
  return out;
}

}  // namespace chepiao::cluster
