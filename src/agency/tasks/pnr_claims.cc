#include "agency/tasks/pnr_claims.h"

#include <optional>
#include <utility>

#include "agency/tasks/reading_room.h"
#include "agency/tasks/where.h"
#include "agency/tasks/writer.h"

namespace chepiao::bureau {
namespace {

// For each office, the last booking, and the first ticketing that is done or may be.
constexpr auto kClaimsOfTasks = R"sql(
SELECT office, user, type, coalesce(ended_at, created_at) FROM tasks WHERE id IN (
  SELECT max(id) FROM tasks INDEXED BY tasks_by_pnr
  WHERE pnr = ?1 AND state = ?2 AND ended_at > ?3 AND type = ?4 GROUP BY office
  UNION ALL
  SELECT min(id) FROM tasks INDEXED BY tasks_by_pnr
  WHERE pnr = ?1 AND state IN (?2, ?5, ?6, ?7) AND created_at > ?3 AND type = ?8 GROUP BY office))sql";

}  // namespace

std::vector<pnr_claim> pnr_claims::of(agency::locator pnr, instant now) const {
  return room_.with([&](sql::connection& db) {
    auto out = std::vector<pnr_claim>{};
    auto office = std::optional<agency::office_no>{};
    auto claim = pnr_claim{};
    auto const keep = [&] {
      if (office) {
        claim.office = *office;
        out.push_back(claim);
      }
    };
    auto const since = now - kClaimLifetime;
    auto tasks = db.prepare(kClaimsOfTasks);
    fill(tasks, pnr, agency::task_state::done, since, agency::task_type::book_pnr,
         agency::task_state::running, agency::task_state::uncertain, agency::task_state::manual,
         agency::task_type::issue_ticket);
    for (auto type = agency::task_type{}; tasks.step(); keep()) {
      read_row(tasks, office, claim.user, type, claim.at);
      claim.by =
          type == agency::task_type::book_pnr ? pnr_claim::kind::booked : pnr_claim::kind::ticketed;
    }
    auto assigned =
        db.prepare("SELECT office, user, kind, at FROM pnr_assignments WHERE pnr = ? AND at > ?");
    for (fill(assigned, pnr, since); assigned.step(); keep()) {
      read_row(assigned, office, claim.user, claim.by, claim.at);
    }
    return out;
  });
}

void pnr_claims::assign(agency::office_no office,
                        agency::locator pnr,
                        account_id owner,
                        std::vector<account_id> shared_with,
                        told<void> tell) {
  writer_.ask(std::move(tell),
              [this, office, pnr, owner, shared_with = std::move(shared_with)]() -> result<void> {
                writer_.write([=, this, now = writer_.now()] {
                  auto& db = writer_.db();
                  run_once(db, "DELETE FROM pnr_assignments WHERE at <= ?", now - kClaimLifetime);
                  run_once(db, "DELETE FROM pnr_assignments WHERE pnr = ? AND office = ?", pnr,
                           office);
                  auto const add = [&](account_id user, pnr_claim::kind by) {
                    run_once(db, "INSERT OR IGNORE INTO pnr_assignments VALUES (?, ?, ?, ?, ?)",
                             pnr, office, user, by, now);
                  };
                  add(owner, pnr_claim::kind::assigned);
                  for (auto const user : shared_with) {
                    add(user, pnr_claim::kind::shared);
                  }
                });
                return {};
              });
}

}  // namespace chepiao::bureau
