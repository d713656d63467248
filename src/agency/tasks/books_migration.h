#pragma once

// Migration of the tables that bureau.db derives from the journal. It needs no journal rows, so an
// upgrade does not replay the whole history.

namespace chepiao::bureau {

// Covering indexes for the task lists, ledger entries by type and terminal, simple terminals, and
// the sums of task_sums.h. Fund 1 is money on hold, which is booked before a task has a terminal.
constexpr auto kBooksToVersion2 = R"sql(
DROP INDEX tasks_of_user;
DROP INDEX tasks_of_terminal;
DROP INDEX tasks_open;
DROP INDEX tasks_in_state;
CREATE INDEX tasks_of_user ON tasks (user, id, type, source);
CREATE INDEX tasks_of_office ON tasks (office, id, user, type, source) WHERE office IS NOT NULL;
CREATE INDEX tasks_of_terminal ON tasks (terminal, id, user, office, type, source);
CREATE INDEX tasks_in_state ON tasks (state, type, source, id, user, office, terminal);

ALTER TABLE entries ADD COLUMN type INTEGER;
ALTER TABLE entries ADD COLUMN terminal INTEGER;
UPDATE entries SET type = tasks.type, terminal = iif(to_fund = 1, NULL, nullif(tasks.terminal, 0))
  FROM tasks WHERE tasks.id = entries.task;
CREATE INDEX entries_of_type ON entries (user, type, id) WHERE type IS NOT NULL;
CREATE INDEX entries_of_terminal ON entries (user, terminal, id, type) WHERE terminal IS NOT NULL;
CREATE INDEX funds_changes_by_kind ON funds_changes (why, id);
CREATE INDEX funds_changes_by_time ON funds_changes (at);

ALTER TABLE terminals ADD COLUMN is_simple INTEGER NOT NULL DEFAULT 0;

CREATE TABLE recent_sums (
  quarter   INTEGER NOT NULL,
  user      INTEGER NOT NULL,
  terminal  INTEGER NOT NULL,
  office    INTEGER NOT NULL,
  type      INTEGER NOT NULL,
  source    INTEGER NOT NULL,
  outcome   INTEGER NOT NULL,
  tasks     INTEGER NOT NULL,
  attempts  INTEGER NOT NULL,
  tickets   INTEGER NOT NULL,
  fee       INTEGER NOT NULL,
  fare      INTEGER NOT NULL,
  begun     INTEGER NOT NULL,
  waited    INTEGER NOT NULL,
  worked    INTEGER NOT NULL,
  PRIMARY KEY (quarter, user, terminal, office, type, source, outcome)
) STRICT, WITHOUT ROWID;
CREATE TABLE packed_sums (
  quarter  INTEGER NOT NULL,
  sums     BLOB    NOT NULL
) STRICT;
CREATE INDEX packed_sums_by_time ON packed_sums (quarter);
CREATE TABLE user_hours (
  user   INTEGER NOT NULL,
  hour   INTEGER NOT NULL,
  tasks  INTEGER NOT NULL,
  PRIMARY KEY (user, hour)
) STRICT, WITHOUT ROWID;
)sql";

// The rest of it, for SQLite alone: PostgreSQL never held version 1. An old hour's sums go to its
// first quarter. The office's key is office_key().
constexpr auto kHoursToSums = R"sql(
INSERT INTO recent_sums
  SELECT hour * 4, user, terminal,
         coalesce((unicode(substr(office, 1)) << 35) | (unicode(substr(office, 2)) << 28) |
                  (unicode(substr(office, 3)) << 21) | (unicode(substr(office, 4)) << 14) |
                  (unicode(substr(office, 5)) << 7) | unicode(substr(office, 6)), 0),
         type, source, outcome, tasks, attempts, tickets, fee, fare, begun, waited, worked
  FROM hours;
INSERT INTO user_hours SELECT user, hour, sum(tasks) FROM hours GROUP BY user, hour;
)sql";

}  // namespace chepiao::bureau
