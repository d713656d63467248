#pragma once

#include <cstdint>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/tasks/told.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao::bureau {

class reading_room;
class writer;

// Flights are sold up to a year ahead.
inline constexpr auto kClaimLifetime = std::chrono::days{400};

// A reason for which a PNR may be a user's at an office.
struct pnr_claim {
  // The numbers of `assigned` and `shared` are stored.
  enum class kind : std::uint8_t { ticketed, booked, assigned, shared };

  agency::office_no office{};
  account_id user{};
  kind by{};
  instant at{};
};

// What bureau.db knows about who has a PNR: the tasks that booked and ticketed it, and the
// decisions of staff. Any thread; of() reads the disk.
class pnr_claims {
 public:
  pnr_claims(writer& w, reading_room& room) : writer_{w}, room_{room} {}

  // Without those so old that the reservation system may have given the code to another booking.
  std::vector<pnr_claim> of(agency::locator, instant now) const;

  // Replaces the earlier decision about the PNR at that office.
  void assign(agency::office_no,
              agency::locator,
              account_id owner,
              std::vector<account_id> shared_with,
              told<void>);

 private:
  writer& writer_;
  reading_room& room_;
};

// Of version 5 of bureau.db.
inline constexpr auto kPnrAssignmentTable = R"sql(
CREATE TABLE pnr_assignments (
  pnr     TEXT    NOT NULL,
  office  TEXT    NOT NULL,
  user    INTEGER NOT NULL,
  kind    INTEGER NOT NULL,
  at      INTEGER NOT NULL,
  PRIMARY KEY (pnr, office, user)
) STRICT, WITHOUT ROWID;
CREATE INDEX pnr_assignments_by_time ON pnr_assignments (at);
)sql";

}  // namespace chepiao::bureau
