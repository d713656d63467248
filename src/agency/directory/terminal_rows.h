#pragma once

#include "agency/directory/api_config.h"
#include "agency/directory/terminal.h"
#include "platform/crypto/cipher.h"
#include "platform/db/sql.h"

// Those who sign what they ask, terminals and programs of users, in agency.db. One thread at a
// time; throws sql::error, corrupt_bytes.

namespace chepiao::offices {

terminal_book load_terminals(sql::connection&, cipher const&);
void store(sql::connection&, cipher const&, terminal const&);
// Moves what history needs to deleted_terminals, which keeps the last 10,000.
void erase_terminal(sql::connection&, agency::terminal_id, instant now);
std::map<agency::terminal_id, terminal> load_deleted_terminals(sql::connection&);
// Makes it when there is none of that name.
agency::terminal_group group_number(sql::connection&, std::string const& name);
// Where a terminal's secret is sealed for.
cell secret_of(agency::terminal_id);

config_book load_configs(sql::connection&);
void store(sql::connection&, api_config const&);
void erase_config(sql::connection&, std::uint64_t number);
cell signing_secret_of(std::uint64_t config);
cell callback_secret_of(std::uint64_t config);

inline constexpr auto kTerminalTables = R"sql(
CREATE TABLE terminal_groups (
  number  INTEGER PRIMARY KEY,
  name    TEXT    NOT NULL UNIQUE
) STRICT;
CREATE TABLE terminals (
  id                INTEGER PRIMARY KEY,
  office            TEXT    NOT NULL REFERENCES offices,
  pid               TEXT    NOT NULL,
  name              TEXT    NOT NULL,
  kind              TEXT    NOT NULL,
  remark            BLOB    NOT NULL,
  grp               INTEGER REFERENCES terminal_groups,
  types             INTEGER NOT NULL,
  slots             INTEGER NOT NULL,
  queue_max         INTEGER NOT NULL,
  weight            INTEGER NOT NULL,
  mode              INTEGER NOT NULL,
  addresses         TEXT    NOT NULL,
  secret            BLOB    NOT NULL,
  old_secret        BLOB    NOT NULL,
  old_secret_until  INTEGER NOT NULL,
  secret_made_at    INTEGER NOT NULL,
  invitation        BLOB,
  invitation_until  INTEGER NOT NULL,
  created_at        INTEGER NOT NULL,
  UNIQUE (office, pid)
) STRICT;
CREATE TABLE terminal_facts (
  terminal       INTEGER PRIMARY KEY REFERENCES terminals,
  seen_at        INTEGER NOT NULL,
  version        TEXT    NOT NULL,
  system         TEXT    NOT NULL,
  cpu            INTEGER NOT NULL,
  memory         INTEGER NOT NULL,
  disk           INTEGER NOT NULL
) STRICT;
CREATE TABLE api_configs (
  number              INTEGER PRIMARY KEY,
  account             INTEGER NOT NULL,
  name                TEXT    NOT NULL,
  tier                INTEGER NOT NULL,
  style               INTEGER NOT NULL,
  may_omit_time       INTEGER NOT NULL,
  addresses           TEXT    NOT NULL,
  is_always_200       INTEGER NOT NULL,
  is_enabled          INTEGER NOT NULL,
  key_hash            BLOB    NOT NULL UNIQUE,
  key_prefix          TEXT    NOT NULL,
  secret              BLOB    NOT NULL,
  old_secret          BLOB    NOT NULL,
  old_secret_until    INTEGER NOT NULL,
  secret_made_at      INTEGER NOT NULL,
  callback            BLOB    NOT NULL,
  old_callback        BLOB    NOT NULL,
  old_callback_until  INTEGER NOT NULL,
  callback_made_at    INTEGER NOT NULL,
  created_at          INTEGER NOT NULL
) STRICT;
CREATE TABLE api_config_use (
  config   INTEGER PRIMARY KEY REFERENCES api_configs ON DELETE CASCADE,
  used_at  INTEGER NOT NULL
) STRICT;
)sql";

inline constexpr auto kSimpleAndDeletedTerminals = R"sql(
ALTER TABLE terminals ADD COLUMN is_simple INTEGER NOT NULL DEFAULT 0;
CREATE TABLE deleted_terminals (
  number      INTEGER PRIMARY KEY,
  id          INTEGER NOT NULL UNIQUE,
  office      TEXT    NOT NULL,
  pid         TEXT    NOT NULL,
  name        TEXT    NOT NULL,
  kind        TEXT    NOT NULL,
  created_at  INTEGER NOT NULL,
  deleted_at  INTEGER NOT NULL
) STRICT;
)sql";

}  // namespace chepiao::offices
