#pragma once

#include "agency/directory/member.h"
#include "agency/directory/office.h"
#include "platform/crypto/cipher.h"
#include "platform/db/sql.h"

// Offices, who may work for them, and the users of agencies, in agency.db. One thread at a time;
// throws sql::error, corrupt_bytes.

namespace chepiao::offices {

office_book load_offices(sql::connection&, cipher const&);
void store(sql::connection&, cipher const&, office const&);
void store(sql::connection&, cipher const&, office_grant const&);
// From the file and the book, with all that were passed on from it.
void erase_grant(sql::connection&, office_book&, account_id user, agency::office_no);

member_book load_members(sql::connection&, cipher const&);
void store(sql::connection&, cipher const&, member const&);
void erase_member(sql::connection&, account_id);

inline constexpr auto kOfficeTables = R"sql(
CREATE TABLE offices (
  number      TEXT    NOT NULL PRIMARY KEY,
  name        TEXT    NOT NULL,
  scope       TEXT    NOT NULL,
  station     TEXT    NOT NULL,
  buyer       INTEGER NOT NULL,
  contact     BLOB    NOT NULL,
  is_open     INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE office_grants (
  account       INTEGER NOT NULL,
  office        TEXT    NOT NULL REFERENCES offices,
  until         INTEGER,
  is_suspended  INTEGER NOT NULL,
  remark        BLOB    NOT NULL,
  PRIMARY KEY (account, office)
) STRICT, WITHOUT ROWID;
CREATE TABLE members (
  account      INTEGER PRIMARY KEY,
  username     BLOB    NOT NULL,
  scope        TEXT    NOT NULL,
  status       INTEGER NOT NULL,
  types        INTEGER NOT NULL,
  share        INTEGER NOT NULL,
  credit       INTEGER NOT NULL,
  low_balance  INTEGER,
  since        INTEGER NOT NULL
) STRICT;
)sql";

inline constexpr auto kOfficeKinds =
    "ALTER TABLE offices ADD COLUMN kind INTEGER NOT NULL DEFAULT 0 CHECK (kind IN (0, 1));";

inline constexpr auto kPassedOnGrants =
    "ALTER TABLE office_grants ADD COLUMN passed_on_by INTEGER NOT NULL DEFAULT 0;";

}  // namespace chepiao::offices
