#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/crypto/cipher.h"
#include "platform/db/sql.h"

// The time and address of each account's latest sign-in. It outlives the session, and is deleted
// with the account. One thread per connection; throws sql::error, corrupt_bytes.

namespace chepiao {

// Version 6 of identity.db. Older sessions give the time; their address is encrypted for another
// table, so it is not copied.
inline constexpr auto kLastSignInTable = R"sql(
CREATE TABLE last_sign_ins (
  account  INTEGER PRIMARY KEY REFERENCES accounts ON DELETE CASCADE,
  at       INTEGER NOT NULL,
  address  BLOB    NOT NULL
) STRICT;
CREATE INDEX last_sign_ins_with_address ON last_sign_ins (at) WHERE length(address) > 0;
INSERT INTO last_sign_ins
  SELECT account, max(opened_at), x'' FROM sessions
  WHERE account IN (SELECT id FROM accounts) GROUP BY account;
)sql";

inline constexpr auto kSignInAddressRetention = std::chrono::days{180};

struct last_sign_in {
  instant at{};
  std::string address;  // empty: expired or unknown
};

// Also clears a few expired addresses, so that they do not pile up.
void record_sign_in(
    sql::connection&, cipher const&, account_id, std::string_view address, instant now);

std::optional<last_sign_in> read_last_sign_in(sql::connection&,
                                              cipher const&,
                                              account_id,
                                              instant now);

}  // namespace chepiao
