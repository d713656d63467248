#pragma once

#include "agency/directory/member.h"
#include "platform/db/sql.h"

// The tables of agency.db for members' flags and for removed members. One thread at a time; throws
// sql::error, corrupt_bytes.

namespace chepiao::offices {

// A member without a row has no flag set.
inline constexpr auto kMemberFlagTables = R"sql(
CREATE TABLE IF NOT EXISTS member_flags (
  account        INTEGER PRIMARY KEY,
  is_granted     INTEGER NOT NULL,
  is_managed     INTEGER NOT NULL,
  locks_account  INTEGER NOT NULL
) STRICT;
CREATE TABLE IF NOT EXISTS former_members (
  account  INTEGER PRIMARY KEY,
  scope    TEXT    NOT NULL
) STRICT;
)sql";

// Completes the result of load_members() from both tables.
member_book with_member_flags(sql::connection&, member_book);

void store_member_flags(sql::connection&, member const&);
void erase_member_flags(sql::connection&, account_id);

void store_former_member(sql::connection&, account_id, scope const&);
void erase_former_member(sql::connection&, account_id);

}  // namespace chepiao::offices
