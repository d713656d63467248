#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "platform/db/sql.h"

// The table in agency.db of what a restore takes back from the agency ledger: charges and refunds
// that the restored sales journal does not have. The next server posts them. All functions throw
// sql::error.

namespace chepiao::offices {

inline constexpr auto kRestoreCorrections = R"sql(
CREATE TABLE restore_corrections (
  number      INTEGER PRIMARY KEY,
  account     INTEGER NOT NULL,
  amount      INTEGER NOT NULL,
  commission  INTEGER NOT NULL,
  booking     TEXT    NOT NULL,
  payout      TEXT    NOT NULL,
  is_posted   INTEGER NOT NULL
) STRICT;
CREATE INDEX restore_corrections_of_payout ON restore_corrections (payout);
)sql";

struct restore_correction {
  std::int64_t number = 0;
  account_id user{};
  minor_units amount{};  // that the user is charged; less than nothing for a charge that is undone
  minor_units commission{};
  std::string booking{};  // its reference, if it is known
  std::string payout{};   // the payout_name() of a refund that is undone
};

void add_restore_correction(sql::connection&, restore_correction const&);
std::vector<restore_correction> unposted_corrections(sql::connection&);
void mark_correction_posted(sql::connection&, std::int64_t number);

std::string payout_name(payment_id, std::uint16_t number);
// The name under which the ledger credits a payout once. After a restore, a new refund can have the
// name of an undone one, and must be credited all the same.
std::string ledger_name_of(sql::connection&, std::string const& payout_name);
std::string payout_name_in(std::string const& ledger_name);

}  // namespace chepiao::offices
